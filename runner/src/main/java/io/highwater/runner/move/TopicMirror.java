package io.highwater.runner.move;

import io.highwater.runner.PlatformException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/// Copies records to the same partitions in another cluster, once each and in order, preserving key, value, headers and
/// timestamp. Each call resumes where the previous one stopped.
///
/// Thread-safety: none; one owner.
final class TopicMirror implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(500);

    /// The copy fails if the source returns no records for this long.
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /// Size of the producer's buffer for unacknowledged records, and thus the maximum record size.
    private static final int BUFFER_BYTES = 16 << 20;

    /// A low `max.poll.records`, because a small compressed batch may contain large records.
    private static final int RECORDS_IN_A_POLL = 10;

    /// The number of partitions assigned at once. A poll takes longer with each assigned partition.
    private static final int PARTITIONS_AT_ONCE = 100;

    private static final int SHOWN = 5;

    private final KafkaConsumer<byte[], byte[]> from;
    private final KafkaProducer<byte[], byte[]> to;
    private final AtomicReference<@Nullable PlatformException> failure = new AtomicReference<>();
    private final Map<TopicPartition, Long> next = new HashMap<>();
    private final Map<TopicPartition, Long> copied = new HashMap<>();

    TopicMirror(ClusterAddress source, ClusterAddress target) {
        from = new KafkaConsumer<>(consumer(source), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        to = new KafkaProducer<>(producer(target), new ByteArraySerializer(), new ByteArraySerializer());
    }

    /// Copies up to the current end offsets, and returns the number of records copied.
    long copy(Collection<TopicPartition> partitions) {
        long before = total();
        Map<TopicPartition, Long> begins = new HashMap<>();
        partitions.forEach(partition -> begins.put(partition, next.getOrDefault(partition, 0L)));
        next.putAll(read(begins, this::send));
        to.flush();
        refuseFailure();
        return total() - before;
    }

    /// Returns the number of records sent to each partition so far.
    Map<TopicPartition, Long> copied() {
        return Map.copyOf(copied);
    }

    /// Counts each partition's records at or after the given offset.
    Map<TopicPartition, Long> countFrom(Map<TopicPartition, Long> offsets) {
        var counts = new HashMap<TopicPartition, Long>();
        offsets.keySet().forEach(partition -> counts.put(partition, 0L));
        read(offsets, message -> counts.merge(partition(message), 1L, Long::sum));
        return counts;
    }

    /// Reads each partition from the given offset, or its log start offset if later, to its current end.
    ///
    /// @return the offsets at which to resume
    private Map<TopicPartition, Long> read(
            Map<TopicPartition, Long> offsets, Consumer<ConsumerRecord<byte[], byte[]>> reader) {
        var ends = new HashMap<TopicPartition, Long>();
        var partitions = List.copyOf(offsets.keySet());
        for (int first = 0; first < partitions.size(); first += PARTITIONS_AT_ONCE) {
            var some = partitions.subList(first, Math.min(first + PARTITIONS_AT_ONCE, partitions.size()));
            from.assign(some);
            from.resume(some);
            from.beginningOffsets(some)
                    .forEach((partition, begin) ->
                            from.seek(partition, Math.max(begin, offsets.getOrDefault(partition, 0L))));
            readToEnds(new HashMap<>(from.endOffsets(some)), reader);
            some.forEach(partition -> ends.put(partition, from.position(partition)));
        }
        return ends;
    }

    private void readToEnds(Map<TopicPartition, Long> left, Consumer<ConsumerRecord<byte[], byte[]>> reader) {
        leaveOut(left, left.keySet());
        long heard = System.nanoTime();
        while (!left.isEmpty()) {
            var records = from.poll(POLL);
            records.forEach(reader);
            refuseFailure();
            // An empty poll may still have advanced past a transaction marker.
            leaveOut(left, records.isEmpty() ? left.keySet() : records.partitions());
            if (!records.isEmpty()) {
                heard = System.nanoTime();
            } else if (System.nanoTime() - heard > TIMEOUT.toNanos()) {
                throw new PlatformException("the source has returned no records for %s s, though %s not read to the end"
                        .formatted(TIMEOUT.toSeconds(), names(left.keySet())));
            }
        }
    }

    /// Pauses the partitions that have reached their end offset, because producers may still be appending to them.
    private void leaveOut(Map<TopicPartition, Long> left, Collection<TopicPartition> partitions) {
        var done = partitions.stream()
                .filter(partition -> from.position(partition) >= left.getOrDefault(partition, 0L))
                .toList();
        from.pause(done);
        done.forEach(left::remove);
    }

    private static String names(Collection<TopicPartition> partitions) {
        String first =
                partitions.stream().limit(SHOWN).map(TopicPartition::toString).collect(Collectors.joining(", "));
        return partitions.size() <= SHOWN
                ? first + (partitions.size() == 1 ? " is" : " are")
                : "%s and %s more are".formatted(first, partitions.size() - SHOWN);
    }

    private void send(ConsumerRecord<byte[], byte[]> message) {
        var partition = partition(message);
        long offset = message.offset();
        Long timestamp = message.timestamp() < 0 ? null : message.timestamp();
        // The callback records failures; waiting for each future would prevent batching.
        var _ = to.send(
                new ProducerRecord<>(
                        message.topic(),
                        message.partition(),
                        timestamp,
                        message.key(),
                        message.value(),
                        message.headers()),
                (_, thrown) -> {
                    if (thrown != null) {
                        failure.compareAndSet(null, refusal(partition, offset, thrown));
                    }
                });
        copied.merge(partition, 1L, Long::sum);
    }

    private static PlatformException refusal(TopicPartition partition, long offset, Exception thrown) {
        return new PlatformException(
                "the target rejects the record at offset %s of %s: %s"
                        .formatted(offset, partition, thrown.getMessage()),
                thrown);
    }

    private void refuseFailure() {
        PlatformException thrown = failure.get();
        if (thrown != null) {
            throw thrown;
        }
    }

    private long total() {
        return copied.values().stream().mapToLong(Long::longValue).sum();
    }

    private static TopicPartition partition(ConsumerRecord<?, ?> message) {
        return new TopicPartition(message.topic(), message.partition());
    }

    private static Map<String, Object> consumer(ClusterAddress source) {
        Map<String, Object> settings = source.properties();
        settings.put("enable.auto.commit", "false");
        settings.put("isolation.level", "read_committed");
        settings.put("auto.offset.reset", "none");
        settings.put("allow.auto.create.topics", "false");
        // The fetch size must fit the runner's small heap.
        settings.put("fetch.max.bytes", "8388608");
        settings.put("max.poll.records", RECORDS_IN_A_POLL);
        // A fetch that waits at the end of a partition delays the next partitions.
        settings.put("fetch.max.wait.ms", 10);
        return settings;
    }

    private static Map<String, Object> producer(ClusterAddress target) {
        Map<String, Object> settings = target.properties();
        settings.put("acks", "all");
        settings.put("enable.idempotence", "true");
        settings.put("linger.ms", "20");
        // Without compression, batches that were compressed in the source could exceed the target's size limit.
        settings.put("compression.type", "lz4");
        settings.put("buffer.memory", BUFFER_BYTES);
        settings.put("max.request.size", BUFFER_BYTES);
        settings.put("delivery.timeout.ms", "120000");
        return settings;
    }

    @Override
    public void close() {
        from.close();
        // Do not wait for buffered records: they only remain after a failure, and are useless then.
        to.close(Duration.ZERO);
    }
}
