package io.highwater.outbox.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.outbox.consume.internal.batch.BatchHandler;
import io.highwater.outbox.consume.internal.position.LostRecordsReporter;
import io.highwater.outbox.consume.internal.position.StallMonitor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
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
    void monitorOnAFastClock(@Autowired BatchHandler.Context context, @Autowired ConsumerDecorators usual) {
        stalls = new StallMonitor(losses, () -> 20 * System.nanoTime());
        var containers = new MessageListenerContainerFactory(
                context, meters, new ConsumerDecorators(usual.positions(), stalls, usual.retries()), 1);
        containers.setConsumerFactory(clients.consumers());
        member = containers.createContainer(
                new NoteReceiver(name, name, Note.class, note -> handled.add(((Note) note).key())));
        member.getContainerProperties().setPollTimeout(50);
    }

    @AfterEach
    void disconnect() {
        stalls.reset();
    }

    @ParameterizedTest
    @CsvSource({"classic, 20, true", "consumer, 2, false"})
    void anOffsetOfAnEarlierTopicIsReplaced(String protocol, long offset, boolean hasKafkaTransactions)
            throws Exception {
        send(0, "ann", "ben", "cem");
        admin.alterConsumerGroupOffsets(name, Map.of(first, new OffsetAndMetadata(offset, Optional.of(7), "")))
                .all()
                .get();
        member.getContainerProperties().getKafkaConsumerProperties().put("group.protocol", protocol);
        if (hasKafkaTransactions) {
            member.getContainerProperties().setKafkaAwareTransactionManager(kafkaTransactions());
        }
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
    void aConsumerThatReachesANewerLeaderIsNotReset() {
        var client = new MockConsumer<byte[], byte[]>("none");
        client.updateEndOffsets(Map.of(first, 5L));
        var consumer = stallWithANewerEpoch(client);

        consumer.close();

        assertThat(losses.recent()).noneMatch(loss -> loss.contains(name));
    }

    /// A commit that times out may have been stored, and then the next owner finds nothing to report.
    @Test
    void theLossIsReportedThoughTheCommitOfTheResetTimesOut() {
        var client = new MockConsumer<byte[], byte[]>("none") {
            @Override
            public synchronized void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
                throw new TimeoutException("no response");
            }
        };
        client.setOffsetsException(new TimeoutException("no leader"));
        var consumer = stallWithANewerEpoch(client);

        consumer.close();

        assertThat(losses.recent()).anyMatch(loss -> loss.contains(first.toString()));
    }

    /// A stop wakes the consumer to end its poll. If that poll is just returning, the next blocking call fails instead.
    private void wakeUpAfterTheLastPoll() {
        var publisher = member.getApplicationEventPublisher();
        member.setApplicationEventPublisher(event -> {
            if (event instanceof ConsumerStoppingEvent stopping) {
                stopping.getConsumer().wakeup();
            }
            publisher.publishEvent(event);
        });
    }

    /// Stalls a consumer, and returns once the monitor has requested a restart.
    private Consumer<byte[], byte[]> stallWithANewerEpoch(MockConsumer<byte[], byte[]> client) {
        var consumer = monitor(client);
        consumer.seek(first, 5);
        consumer.commitSync(Map.of(first, new OffsetAndMetadata(5, Optional.of(7), "")));
        awaitThat(() -> {
            client.schedulePollTask(this::passAMinute);
            consumer.poll(Duration.ZERO);
            return !stalls.check().isEmpty();
        });
        return consumer;
    }

    /// Adds a stall monitor with the test's clock to a consumer at the beginning of both partitions.
    private Consumer<byte[], byte[]> monitor(Consumer<byte[], byte[]> client) {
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
