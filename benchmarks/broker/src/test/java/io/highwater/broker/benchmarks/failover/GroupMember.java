package io.highwater.broker.benchmarks.failover;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/// The only member of a consumer group. Consumes a topic, commits offsets and records every anomaly.
///
/// Thread-safety: it reads on its own thread; callers may use another one.
final class GroupMember implements AutoCloseable {
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final AtomicLong received = new AtomicLong();
    private final ConcurrentLinkedQueue<String> noticed = new ConcurrentLinkedQueue<>();
    private final Map<TopicPartition, Long> next = new HashMap<>();
    private final Thread thread;

    GroupMember(String bootstrapServers, String topic) {
        consumer = new KafkaConsumer<>(
                Map.of(
                        ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        bootstrapServers,
                        ConsumerConfig.GROUP_ID_CONFIG,
                        "readers of " + topic,
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                        "earliest",
                        ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                        false),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                noticed.add("had to give back " + partitions);
            }

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                // Expected once, at the start. A reassignment follows a revocation, which is recorded above.
            }
        });
        thread = Thread.ofPlatform().name("member").start(this::read);
    }

    private void read() {
        try {
            while (true) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(100))) {
                    var partition = new TopicPartition(record.topic(), record.partition());
                    Long expected = next.put(partition, record.offset() + 1);
                    if (expected != null && expected != record.offset()) {
                        noticed.add("%s: %s follows %s".formatted(partition, record.offset(), expected - 1));
                    }
                    received.incrementAndGet();
                }
                consumer.commitSync();
            }
        } catch (WakeupException _) {
            // Thrown by close() to end the thread.
        } catch (KafkaException e) {
            noticed.add(e.toString());
        }
    }

    /// Returns the number of records consumed.
    long received() {
        return received.get();
    }

    /// Returns the observed rebalances, offset gaps, duplicates and errors.
    List<String> noticed() {
        return List.copyOf(noticed);
    }

    @Override
    public void close() throws InterruptedException {
        consumer.wakeup();
        thread.join();
        consumer.close();
    }
}
