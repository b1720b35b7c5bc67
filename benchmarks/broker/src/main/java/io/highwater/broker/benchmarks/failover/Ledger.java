package io.highwater.broker.benchmarks.failover;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/// Produces with acks=all and idempotence, at full speed or at a given rate, and tracks the acknowledged records. Then
/// verifies that the topic holds each sequence number of each key once, in order and without gaps.
///
/// Thread-safety: one owner; each producer has a thread of its own.
public final class Ledger implements AutoCloseable {
    /// A rate in records per second that never throttles a producer.
    public static final int FULL_SPEED = Integer.MAX_VALUE;

    private static final int PRODUCERS = 2;
    private static final int KEYS = 24;
    private static final int VALUE_BYTES = 100;
    private static final int TIMEOUT_MS = 120_000;

    private final String bootstrapServers;
    private final String topic;
    private final int recordsPerSecond;
    private final List<KafkaProducer<String, byte[]>> producers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicLongArray acknowledged = new AtomicLongArray(PRODUCERS * KEYS);
    private final AtomicLongArray lastNs;
    private final AtomicLongArray longestNs;
    private final ConcurrentLinkedQueue<Exception> refused = new ConcurrentLinkedQueue<>();
    private volatile boolean isWriting = true;

    /// Result of verifying the topic.
    ///
    /// @param records number of records in the topic
    /// @param problems descriptions of the first few missing, duplicated or reordered records
    public record Finding(long records, List<String> problems) {
        private static final int MOST = 10;

        public Finding {
            problems = List.copyOf(problems);
        }
    }

    /// Starts the producers.
    ///
    /// @param requestTimeoutMs how long a producer waits for an unresponsive node
    /// @param recordsPerSecond maximum rate of each producer
    public Ledger(String bootstrapServers, String topic, int partitions, int requestTimeoutMs, int recordsPerSecond) {
        this.recordsPerSecond = recordsPerSecond;
        this.bootstrapServers = bootstrapServers;
        this.topic = topic;
        this.lastNs = new AtomicLongArray(partitions);
        this.longestNs = new AtomicLongArray(partitions);
        for (int producer = 0; producer < PRODUCERS; producer++) {
            int number = producer;
            KafkaProducer<String, byte[]> client = producer(requestTimeoutMs);
            producers.add(client);
            threads.add(Thread.ofPlatform().name("ledger-" + number).start(() -> write(client, number)));
        }
    }

    private KafkaProducer<String, byte[]> producer(int requestTimeoutMs) {
        return new KafkaProducer<>(
                Map.of(
                        ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        bootstrapServers,
                        ProducerConfig.ACKS_CONFIG,
                        "all",
                        ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG,
                        requestTimeoutMs,
                        ProducerConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG,
                        (long) requestTimeoutMs,
                        ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG,
                        TIMEOUT_MS,
                        ProducerConfig.MAX_BLOCK_MS_CONFIG,
                        (long) TIMEOUT_MS,
                        ProducerConfig.BUFFER_MEMORY_CONFIG,
                        4L << 20),
                new StringSerializer(),
                new ByteArraySerializer());
    }

    private void write(KafkaProducer<String, byte[]> producer, int number) {
        long beginNs = System.nanoTime();
        try {
            for (long count = 0; isWriting; count++) {
                if (count % KEYS == 0) {
                    LockSupport.parkNanos(beginNs + count * 1_000_000_000 / recordsPerSecond - System.nanoTime());
                }
                int slot = number * KEYS + (int) (count % KEYS);
                long sequence = count / KEYS;
                var _ = producer.send(
                        new ProducerRecord<>(topic, Integer.toString(slot), value(sequence)),
                        (metadata, error) -> answered(slot, sequence, metadata, error));
            }
        } catch (KafkaException e) {
            if (isWriting) { // otherwise close() caused the exception
                refused.add(e);
            }
        }
    }

    private void answered(int slot, long sequence, RecordMetadata metadata, @Nullable Exception error) {
        if (error != null) {
            refused.add(error);
            return;
        }
        acknowledged.set(slot, sequence + 1);
        long now = System.nanoTime();
        long before = lastNs.getAndSet(metadata.partition(), now);
        if (before != 0) {
            longestNs.accumulateAndGet(metadata.partition(), now - before, Math::max);
        }
    }

    /// Returns the number of records acknowledged so far.
    public long acknowledged() {
        long sum = 0;
        for (int slot = 0; slot < acknowledged.length(); slot++) {
            sum += acknowledged.get(slot);
        }
        return sum;
    }

    /// Resets the longest gap between acknowledgements of every partition.
    public void resetGaps() {
        for (int partition = 0; partition < longestNs.length(); partition++) {
            longestNs.set(partition, 0);
        }
    }

    /// Returns the longest time between two acknowledgements in any one of the given partitions.
    public Duration longestGap(Set<Integer> partitions) {
        long longest = partitions.stream().mapToLong(longestNs::get).max().orElse(0);
        return Duration.ofNanos(longest);
    }

    /// Returns whether each given partition has acknowledged a record since `moment`, a [System#nanoTime] value.
    public boolean hasAnsweredSince(long moment, Set<Integer> partitions) {
        return partitions.stream().allMatch(partition -> lastNs.get(partition) - moment > 0);
    }

    /// Stops producing and waits until all sent records are acknowledged or have failed.
    public void stop() throws InterruptedException {
        isWriting = false;
        for (Thread thread : threads) {
            thread.join();
        }
        producers.forEach(KafkaProducer::flush);
    }

    /// Returns the exceptions of failed sends, normally none.
    public List<Exception> refused() {
        return List.copyOf(refused);
    }

    // ---- reading

    /// Reads the whole topic and compares it with the acknowledged records.
    public Finding check() {
        var next = new long[PRODUCERS * KEYS];
        var problems = new ArrayList<String>();
        long records = 0;
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers),
                new StringDeserializer(),
                new ByteArrayDeserializer())) {
            var partitions = consumer.partitionsFor(topic).stream()
                    .map(partition -> new TopicPartition(topic, partition.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            var ends = consumer.endOffsets(partitions);
            LongSupplier missing = () -> ends.entrySet().stream()
                    .mapToLong(end -> end.getValue() - consumer.position(end.getKey()))
                    .sum();
            while (missing.getAsLong() > 0) {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    records++;
                    compare(record, next, problems);
                }
            }
        }
        for (int slot = 0; slot < next.length; slot++) {
            if (next[slot] < acknowledged.get(slot)) {
                problems.add("key %s: acknowledged up to %s, but the topic ends with %s"
                        .formatted(slot, acknowledged.get(slot) - 1, next[slot] - 1));
            }
        }
        return new Finding(records, problems.subList(0, Math.min(Finding.MOST, problems.size())));
    }

    private static void compare(ConsumerRecord<String, byte[]> record, long[] next, List<String> problems) {
        int slot = Integer.parseInt(record.key());
        long sequence = sequence(record.value());
        if (sequence != next[slot]) {
            problems.add("key %s: %s follows %s at offset %s of partition %s"
                    .formatted(slot, sequence, next[slot] - 1, record.offset(), record.partition()));
        }
        next[slot] = sequence + 1;
    }

    private static byte[] value(long sequence) {
        var value = new byte[VALUE_BYTES];
        Arrays.fill(value, (byte) '.');
        for (int i = 0; i < Long.BYTES; i++) {
            value[i] = (byte) (sequence >>> (Byte.SIZE * i));
        }
        return value;
    }

    private static long sequence(byte[] value) {
        long sequence = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            sequence |= (value[i] & 0xFFL) << (Byte.SIZE * i);
        }
        return sequence;
    }

    @Override
    public void close() {
        isWriting = false;
        producers.forEach(producer -> producer.close(Duration.ZERO));
    }
}
