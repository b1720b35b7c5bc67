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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;

@Tag("full")
class StalledPartitionsIT extends ListenerFixture {
    @Autowired
    private LostRecordsReporter losses;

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
    @CsvSource({"classic, 20", "consumer, 2"})
    void anOffsetOfAnEarlierTopicIsReplaced(String protocol, long offset) throws Exception {
        send(0, "ann", "ben", "cem");
        admin.alterConsumerGroupOffsets(name, Map.of(first, new OffsetAndMetadata(offset, Optional.of(7), "")))
                .all()
                .get();
        member.getContainerProperties().getKafkaConsumerProperties().put("group.protocol", protocol);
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
        var nowNs = new AtomicLong();
        stalls = new StallMonitor(losses, nowNs::get);
        var consumer = stalls.addTo(
                client,
                name,
                member,
                new StallMonitor.Access(clients.admin(), IsolationLevel.READ_COMMITTED),
                Duration.ZERO);
        consumer.assign(List.of(first, new TopicPartition(name, 1)));
        consumer.assignment().forEach(partition -> consumer.seek(partition, 0));
        Runnable aMinutePasses = () -> nowNs.addAndGet(Duration.ofMinutes(1).toNanos());

        for (var handler = 0; handler < 3; handler++) {
            aMinutePasses.run();
            assertThat(afterPoll(consumer)).as("the time went to handlers").isEmpty();
        }
        client.schedulePollTask(aMinutePasses);
        assertThat(afterPoll(consumer))
                .singleElement()
                .asString()
                .contains(first.toString(), "at offset 0", "ends at 1");
        consumer.pause(List.of(first));
        assertThat(afterPoll(consumer)).isEmpty();
    }

    private List<String> afterPoll(Consumer<?, ?> consumer) throws InterruptedException {
        consumer.poll(Duration.ofSeconds(1));
        assertThat(stalls.check()).as("restarts").isEmpty();
        return stalls.waitingFor();
    }
}
