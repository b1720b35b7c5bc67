package io.highwater.broker.compatibility.matrix;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;

/// A consumer that polls on its own thread until it leaves its group or is removed from it.
final class GroupMember implements ConsumerRebalanceListener {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final KafkaConsumer<String, String> consumer;
    private final CountDownLatch assigned = new CountDownLatch(1);
    private final Thread thread;

    /// Accessed only by the consumer's thread.
    private boolean isRemoved;

    private GroupMember(KafkaConsumer<String, String> consumer, String group) {
        this.consumer = consumer;
        thread = Thread.ofPlatform().daemon().name("member of " + group).unstarted(this::read);
    }

    /// Starts a member and waits until partitions are assigned to it.
    static GroupMember join(Side side, String group, String topic, String protocol) throws InterruptedException {
        var consumer = new KafkaConsumer<>(
                Map.of(
                        ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        side.bootstrapServers(),
                        ConsumerConfig.GROUP_ID_CONFIG,
                        group,
                        ConsumerConfig.GROUP_PROTOCOL_CONFIG,
                        protocol,
                        ConsumerConfig.CLIENT_ID_CONFIG,
                        "member",
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                        "earliest",
                        // Committed offsets must not depend on how long the cases take.
                        ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                        false),
                new StringDeserializer(),
                new StringDeserializer());
        var member = new GroupMember(consumer, group);
        consumer.subscribe(List.of(topic), member);
        member.thread.start();
        if (!member.assigned.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("no partitions for " + group + " at " + side.name());
        }
        return member;
    }

    void leave() throws InterruptedException {
        consumer.wakeup();
        thread.join(TIMEOUT);
    }

    private void read() {
        try (consumer) {
            while (true) {
                int records = consumer.poll(Duration.ofMillis(100)).count();
                if (records > 0) {
                    consumer.commitSync();
                }
                if (!consumer.assignment().isEmpty()) {
                    assigned.countDown();
                }
            }
        } catch (WakeupException | CommitFailedException e) {
            // The test has stopped the member, or a tool has removed it.
        }
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

    /// Stops the consumer, which would otherwise rejoin and race with the tool that removed it.
    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        if (!isRemoved) {
            isRemoved = true;
            throw new WakeupException();
        }
    }
}
