package io.highwater.listeners;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.listeners.internal.position.LostRecordsReporter;
import io.highwater.listeners.internal.position.MonitoredConsumer;
import io.highwater.listeners.internal.position.StallMonitor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.event.ConsumerStoppingEvent;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;

@Tag("full")
class StalledPartitionsIT extends ListenerFixture {
    @Autowired
    private LostRecordsReporter losses;

    private final AtomicLong nowNs = new AtomicLong();
    private StallMonitor stalls;

    @AutoClose("stop")
    private ConcurrentMessageListenerContainer<byte[], byte[]> member;

    @BeforeEach
    void monitorOnAFastClock() {
        stalls = new StallMonitor(losses, () -> 20 * System.nanoTime());
        var usual = Factories.of(shared);
        var containers = usual.with(
                        stalls, usual.consumers().timeout(), usual.consumers().reporters())
                .create();
        member = containers.createContainer(
                new NoteReceiver(name, name, Note.class, note -> handled.add(((Note) note).key())));
        member.getContainerProperties().setPollTimeout(50);
    }

    @AfterEach
    void disconnect() {
        stalls.reset();
    }

    @ParameterizedTest
    @CsvSource({"classic, 20", "consumer, 2"})
    void anOffsetOfAnEarlierTopicIsReplaced(String protocol, long offset) throws Exception {
        send(0, "ann", "ben", "cem");
        admin.alterConsumerGroupOffsets(name, Map.of(first, new OffsetAndMetadata(offset, Optional.of(7), "")))
                .all()
                .get();
        member.getContainerProperties().getKafkaConsumerProperties().put("group.protocol", protocol);
        wakeUpAfterTheLastPoll();
        member.start();

        awaitThat(() -> {
            if (stalls.check().contains(member)) {
                member.stop();
                member.start();
            }
            return handled.contains("cem");
        });

        assertThat(handled).containsExactly("ann", "ben", "cem");
        assertThat(losses.recent()).anyMatch(loss -> loss.contains(first.toString()));
    }

    @Test
    void aPartitionThatIsNotReadIsNamedUnlessItIsPaused() throws Exception {
        send(0, "ann");
        var client = new MockConsumer<byte[], byte[]>("none");
        var consumer = monitor(client);

        for (var handler = 0; handler < 3; handler++) {
            passAMinute();
            assertThat(afterPoll(consumer)).as("the time went to handlers").isEmpty();
        }
        client.schedulePollTask(this::passAMinute);
        assertThat(afterPoll(consumer))
                .singleElement()
                .asString()
                .contains(first.toString(), "at offset 0", "ends at 1");
        consumer.pause(List.of(first));
        assertThat(afterPoll(consumer)).isEmpty();
    }

    /// The broker acts as a deposed leader, which the admin client still queries.
    @Test
    void aConsumerThatReachesANewerLeaderIsNotReset() throws Exception {
        var client = new MockConsumer<byte[], byte[]>("none");
        client.updateEndOffsets(Map.of(first, 5L));
        var consumer = stallWithANewerEpoch(client);

        assertThat(consumer.takeResets()).isEmpty();

        assertThat(losses.recent()).noneMatch(loss -> loss.contains(name));
    }

    /// A commit that times out may have been stored, and then the next owner finds nothing to report.
    @Test
    void theLossIsReportedBeforeTheResetIsCommitted() throws Exception {
        var client = new MockConsumer<byte[], byte[]>("none");
        client.setOffsetsException(new TimeoutException("no leader"));
        var consumer = stallWithANewerEpoch(client);

        assertThat(consumer.takeResets()).isEqualTo(Map.of(first, 0L));

        assertThat(losses.recent()).anyMatch(loss -> loss.contains(first.toString()));
    }

    /// A stop wakes the consumer to end its poll. If that poll is just returning, the next blocking call fails instead.
    private void wakeUpAfterTheLastPoll() {
        member.setApplicationEventPublisher(event -> {
            if (event instanceof ConsumerStoppingEvent stopping) {
                stopping.getConsumer().wakeup();
            }
        });
    }

    /// Stalls a consumer, and returns once the monitor has requested a restart.
    private MonitoredConsumer stallWithANewerEpoch(MockConsumer<byte[], byte[]> client) throws Exception {
        var consumer = monitor(client);
        client.addRecord(new ConsumerRecord<>(
                name, 0, 4, 0, TimestampType.CREATE_TIME, 0, 0, null, null, new RecordHeaders(), Optional.of(7)));
        admin.alterConsumerGroupOffsets(name, Map.of(first, new OffsetAndMetadata(5, Optional.of(7), "")))
                .all()
                .get();
        awaitThat(() -> {
            client.schedulePollTask(this::passAMinute);
            consumer.poll(Duration.ZERO);
            return !stalls.check().isEmpty();
        });
        return consumer;
    }

    /// Adds a stall monitor with the test's clock to a consumer at the beginning of both partitions.
    private MonitoredConsumer monitor(Consumer<byte[], byte[]> client) {
        stalls = new StallMonitor(losses, nowNs::get);
        var consumer = stalls.addTo(
                client,
                name,
                member,
                new StallMonitor.Access(clients.admin(), IsolationLevel.READ_COMMITTED),
                Duration.ZERO);
        consumer.assign(List.of(first, new TopicPartition(name, 1)));
        consumer.assignment().forEach(partition -> consumer.seek(partition, 0));
        return consumer;
    }

    private void passAMinute() {
        nowNs.addAndGet(Duration.ofMinutes(1).toNanos());
    }

    private List<String> afterPoll(Consumer<?, ?> consumer) throws InterruptedException {
        consumer.poll(Duration.ofSeconds(1));
        assertThat(stalls.check()).as("restarts").isEmpty();
        return stalls.waitingFor();
    }
}
