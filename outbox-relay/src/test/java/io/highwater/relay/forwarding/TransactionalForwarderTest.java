package io.highwater.relay.forwarding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.debezium.engine.RecordChangeEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;

class TransactionalForwarderTest {
    private final Wire wire = new Wire();
    private final Heard heard = new Heard();
    private final Confirmed confirmed = new Confirmed();
    private TopicLookup.Presence presence = TopicLookup.Presence.PRESENT;

    @Test
    void theRowsAndThePositionBehindThemAreOneTransaction() throws InterruptedException {
        forwarder().handleBatch(batch("a", "b"), confirmed);

        assertThat(wire.committed()).containsExactly("a", "b", "position");
        assertThat(wire.commitCount()).isEqualTo(1);
        assertThat(confirmed.marks()).containsExactly("processed", "processed", "finished");
    }

    @Test
    void theCommitIsAskedForOnlyWhenNoRecordIsUnsent() throws InterruptedException {
        var unsentAtCommit = new ArrayList<Integer>();
        wire.onCommit = () -> unsentAtCommit.add(wire.unsent);

        forwarder().handleBatch(batch("a", "b"), confirmed);

        assertThat(unsentAtCommit).containsExactly(0);
    }

    @Test
    void refusedRowsAreQuarantinedAndEveryRowIsThereOnce() throws InterruptedException {
        wire.tooLarge.addAll(Set.of("b", "e"));

        forwarder().handleBatch(batch("a", "b", "c", "d", "e"), confirmed);

        assertThat(wire.committed().stream().filter(key -> !key.equals("position")))
                .containsExactly("a", "quarantined", "c", "d", "quarantined");
        assertThat(heard.events())
                .filteredOn(event -> event.startsWith("quarantined"))
                .hasSize(2);
        assertThat(confirmed.marks()).hasSize(6);
    }

    @Test
    void aRowThatTheQuarantineRefusesHoldsNobodyUp() throws InterruptedException {
        wire.tooLarge.addAll(Set.of("a", "quarantined"));

        forwarder().handleBatch(batch("a", "b"), confirmed);

        assertThat(wire.committed()).containsExactly("position", "b", "position");
    }

    @Test
    void whoIsFencedConfirmsNothing() {
        wire.commitTransactionException = new ProducerFencedException("another relay has begun");

        assertThatThrownBy(() -> forwarder().handleBatch(batch("a"), confirmed))
                .isInstanceOf(ForwardingFailedException.class);

        assertThat(confirmed.marks()).isEmpty();
    }

    @Test
    void aStopEndsTheWaitForACommit() {
        var forwarder = forwarder();
        wire.commitTransactionException = new TimeoutException("no answer");
        wire.onCommit = forwarder::stop;

        assertThatThrownBy(() -> forwarder.handleBatch(batch("a"), confirmed))
                .isInstanceOf(ForwardingStoppedException.class);

        assertThat(confirmed.marks()).isEmpty();
    }

    @Test
    void aDeletedTopicEndsTheWaitForACommitAndIsNamed() {
        wire.commitTransactionException = new TimeoutException("no answer");
        wire.onCommit = () -> presence = TopicLookup.Presence.ABSENT;

        assertThatThrownBy(() -> forwarder().handleBatch(batch("a"), confirmed))
                .isInstanceOf(ForwardingFailedException.class)
                .hasMessage("topic orders_events was deleted");

        assertThat(confirmed.marks()).isEmpty();
    }

    private TransactionalForwarder forwarder() {
        return new TransactionalForwarder(
                wire,
                (_, _) -> new ProducerRecord<>("positions", "position".getBytes(UTF_8), new byte[0]),
                new OutboxEventRouter(_ -> false),
                _ -> presence,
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

    /// Rejects records like the real producer, by failing the whole transaction.
    private static final class Wire extends MockProducer<byte[], byte[]> {
        private final Set<String> tooLarge = new HashSet<>();
        private Runnable onCommit = () -> {};
        private boolean spoiled;
        private int unsent;

        private Wire() {
            super(true, null, new ByteArraySerializer(), new ByteArraySerializer());
            initTransactions();
        }

        @Override
        public synchronized Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record) {
            refuseSpoiled();
            if (tooLarge.contains(name(record))) {
                spoiled = true;
                return CompletableFuture.failedFuture(new RecordTooLargeException("too large"));
            }
            unsent++;
            return super.send(record);
        }

        @Override
        public synchronized void flush() {
            unsent = 0;
        }

        @Override
        public void commitTransaction() {
            onCommit.run();
            refuseSpoiled();
            super.commitTransaction();
        }

        @Override
        public void abortTransaction() {
            spoiled = false;
            super.abortTransaction();
        }

        private void refuseSpoiled() {
            if (spoiled) {
                throw new KafkaException("we are in an error state", new RecordTooLargeException("too large"));
            }
        }

        private List<String> committed() {
            return history().stream().map(Wire::name).toList();
        }

        private static String name(ProducerRecord<byte[], byte[]> record) {
            return record.topic().equals("outbox_quarantine") ? "quarantined" : new String(record.key(), UTF_8);
        }
    }
}
