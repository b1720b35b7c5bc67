package io.highwater.kafka.internal;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/// Measures the lag of a consumer group. Offsets alone do not show whether it has caught up: a partition may end with
/// transaction markers and aborted records, whose offsets Kafka Streams and Connect do not always commit.
///
/// Not thread-safe.
public final class Backlog implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int POLLS = 20;

    private final Admin admin;
    private final KafkaConsumer<byte[], byte[]> probe;

    /// @param client the client properties, with bootstrap servers and credentials
    public Backlog(Admin admin, Map<String, Object> client) {
        this.admin = admin;
        var settings = new HashMap<>(client);
        settings.putAll(Map.of(
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "max.partition.fetch.bytes",
                16_384,
                "fetch.max.wait.ms",
                50,
                "allow.auto.create.topics",
                false));
        this.probe = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /// Returns the group's committed offsets.
    public Map<TopicPartition, Long> positions(String group) throws ExecutionException, InterruptedException {
        return positions(group, OffsetAndMetadata::offset);
    }

    /// Returns what `positionOf` reads from each of the group's commits.
    public Map<TopicPartition, Long> positions(String group, ToLongFunction<OffsetAndMetadata> positionOf)
            throws ExecutionException, InterruptedException {
        var positions = new HashMap<TopicPartition, Long>();
        admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .forEach((partition, position) -> {
                    if (position != null) {
                        positions.put(partition, positionOf.applyAsLong(position));
                    }
                });
        return positions;
    }

    public Map<TopicPartition, Long> starts(Collection<TopicPartition> partitions)
            throws ExecutionException, InterruptedException {
        return offsets(partitions, OffsetSpec.earliest());
    }

    /// Returns the end offsets, including records of open transactions.
    public Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions)
            throws ExecutionException, InterruptedException {
        return offsets(partitions, OffsetSpec.latest());
    }

    /// Counts the offsets from `positions` to `ends`; 0 if they hold no record. A missing position is 0.
    public long between(Map<TopicPartition, Long> positions, Map<TopicPartition, Long> ends) {
        var ahead = new HashMap<>(ends);
        ahead.entrySet().removeIf(end -> end.getValue() <= positions.getOrDefault(end.getKey(), 0L));
        return ahead.isEmpty() || hasNoRecords(positions, ahead) ? 0 : distance(positions, ahead);
    }

    /// Returns the number of offsets by which `to` is ahead of `from`, summed over all partitions.
    public static long distance(Map<TopicPartition, Long> from, Map<TopicPartition, Long> to) {
        return to.entrySet().stream()
                .mapToLong(end -> Math.max(0, end.getValue() - from.getOrDefault(end.getKey(), 0L)))
                .sum();
    }

    private boolean hasNoRecords(Map<TopicPartition, Long> positions, Map<TopicPartition, Long> ends) {
        probe.assign(ends.keySet());
        ends.keySet().forEach(partition -> probe.seek(partition, positions.getOrDefault(partition, 0L)));
        for (int poll = 0; poll < POLLS; poll++) {
            var records = probe.poll(POLL);
            if (records.partitions().stream()
                    .anyMatch(partition ->
                            records.records(partition).getFirst().offset() < ends.getOrDefault(partition, 0L))) {
                return false;
            }
            if (ends.entrySet().stream().allMatch(end -> probe.position(end.getKey()) >= end.getValue())) {
                return true;
            }
        }
        return false;
    }

    private Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec which)
            throws ExecutionException, InterruptedException {
        var offsets = new HashMap<TopicPartition, Long>();
        admin.listOffsets(partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> which)))
                .all()
                .get()
                .forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }

    @Override
    public void close() {
        probe.close();
    }
}
