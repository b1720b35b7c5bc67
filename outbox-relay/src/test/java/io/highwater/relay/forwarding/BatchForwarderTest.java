package io.highwater.relay.forwarding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.debezium.engine.RecordChangeEvent;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;

class BatchForwarderTest {
    private final Wire wire = new Wire();
    private final Heard heard = new Heard();
    private final Confirmed confirmed = new Confirmed();

    @Test
    void aBatchIsSentInOrderAndThenConfirmed() throws InterruptedException {
        forwarder(TopicLookup.Presence.PRESENT).handleBatch(batch("a", "b", "c"), confirmed);

        assertThat(wire.sentKeys()).containsExactly("a", "b", "c");
        assertThat(confirmed.marks()).containsExactly("processed", "processed", "processed", "finished");
        assertThat(heard.events()).containsExactly("pending", "sent", "sent", "sent", "settled");
    }

    @Test
    void aRowThatIsTooLargeIsPutAsideAndTheOthersGoOn() throws InterruptedException {
        wire.answer = record -> key(record).equals("b") && record.topic().equals("orders_events")
                ? CompletableFuture.failedFuture(new RecordTooLargeException("too large"))
                : null;

        forwarder(TopicLookup.Presence.PRESENT).handleBatch(batch("a", "b", "c"), confirmed);

        assertThat(wire.sent.stream().map(ProducerRecord::topic))
                .containsExactly("orders_events", "orders_events", "outbox_quarantine");
        assertThat(heard.events()).contains("quarantined TOO_LARGE");
        assertThat(confirmed.marks()).endsWith("processed", "finished").hasSize(4);
    }

    @Test
    void aRecordThatTheProducerDidNotTakeIsTriedAgainBeforeTheNext() throws InterruptedException {
        wire.timeouts = 3;

        forwarder(TopicLookup.Presence.PRESENT, TopicLookup.Presence.UNREACHABLE, TopicLookup.Presence.PRESENT)
                .handleBatch(batch("a", "b"), confirmed);

        assertThat(wire.sentKeys()).containsExactly("a", "b");
        assertThat(heard.events()).contains("waits", "goes on");
    }

    @Test
    void aRowForATopicThatStaysAwayIsPutAside() throws InterruptedException {
        forwarder(TopicLookup.Presence.ABSENT).handleBatch(batch("a"), confirmed);

        assertThat(heard.events()).contains("quarantined UNKNOWN_TOPIC");
        assertThat(wire.sent.stream().map(ProducerRecord::topic)).containsExactly("outbox_quarantine");
        assertThat(confirmed.marks()).containsExactly("processed", "finished");
    }

    @Test
    void aFailureThatIsNotAboutTheRowConfirmsNothing() {
        wire.answer = record -> key(record).equals("b")
                ? CompletableFuture.failedFuture(new AuthenticationException("who are you?"))
                : null;

        assertThatThrownBy(() -> forwarder(TopicLookup.Presence.PRESENT).handleBatch(batch("a", "b", "c"), confirmed))
                .isInstanceOf(ForwardingFailedException.class);

        assertThat(confirmed.marks()).isEmpty();
    }

    @Test
    void aStopEndsTheWaitForAnAbsentBroker() {
        wire.timeouts = Integer.MAX_VALUE;
        var forwarder = forwarder(TopicLookup.Presence.PRESENT, TopicLookup.Presence.UNREACHABLE);
        wire.onSend = forwarder::stop;

        assertThatThrownBy(() -> forwarder.handleBatch(batch("a"), confirmed))
                .isInstanceOf(ForwardingStoppedException.class);

        assertThat(confirmed.marks()).isEmpty();
    }

    /// @param presences the successive lookup results for a row's topic; the last one repeats
    private BatchForwarder forwarder(TopicLookup.Presence... presences) {
        var left = new ArrayDeque<>(List.of(presences));
        return new BatchForwarder(
                wire,
                new OutboxEventRouter(_ -> false),
                topic -> topic.equals("outbox_quarantine")
                        ? TopicLookup.Presence.PRESENT
                        : left.size() > 1 ? left.poll() : left.element(),
                new QuarantineRecords("outbox_quarantine", "orders"),
                new BlockedTopics(),
                heard,
                new ForwardingTimeouts(Duration.ofMinutes(1), Duration.ofMillis(1)));
    }

    private static List<RecordChangeEvent<SourceRecord>> batch(String... keys) {
        var events = new ArrayList<RecordChangeEvent<SourceRecord>>();
        for (var key : keys) {
            var event = OutboxEvents.inserted(OutboxEvents.rowWith("message_key", key));
            events.add(() -> event);
        }
        return events;
    }

    private static String key(ProducerRecord<byte[], byte[]> record) {
        return new String(record.key(), UTF_8);
    }

    /// A producer with scripted results, which otherwise acknowledges immediately.
    private static final class Wire extends MockProducer<byte[], byte[]> {
        private final List<ProducerRecord<byte[], byte[]>> sent = new ArrayList<>();
        private Function<ProducerRecord<byte[], byte[]>, Future<RecordMetadata>> answer = _ -> null;
        private Runnable onSend = () -> {};
        private int timeouts;

        private Wire() {
            super(true, null, new ByteArraySerializer(), new ByteArraySerializer());
        }

        @Override
        public synchronized Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record) {
            onSend.run();
            if (timeouts > 0) {
                timeouts--;
                return CompletableFuture.failedFuture(new TimeoutException("no metadata"));
            }
            var told = answer.apply(record);
            if (told != null) {
                return told;
            }
            sent.add(record);
            return CompletableFuture.completedFuture(
                    new RecordMetadata(new TopicPartition(record.topic(), 0), sent.size(), 0, 0, 0, 0));
        }

        @Override
        public synchronized Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record, Callback callback) {
            return send(record);
        }

        private List<String> sentKeys() {
            return sent.stream().map(BatchForwarderTest::key).toList();
        }
    }
}
