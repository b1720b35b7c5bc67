package io.highwater.kafka.internal;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/// Reads offset ranges of partitions without a consumer group, and without retaining the records.
///
/// @param consumer a consumer created with [#SETTINGS]; a scan replaces its assignment
/// @param patience the timeout after which a scan ends incomplete
public record Scan(Consumer<byte[], byte[]> consumer, Duration patience) {
    /// Consumer settings. Fetches do not wait at the log end, which would delay the next scan on the connection.
    public static final Map<String, Object> SETTINGS = Map.of(
            "isolation.level",
            "read_committed",
            "allow.auto.create.topics",
            false,
            "auto.offset.reset",
            "earliest",
            "fetch.max.wait.ms",
            0);

    private static final Duration POLL = Duration.ofMillis(10);

    /// The offsets from `start`, inclusive, to `end`, exclusive.
    public record Range(long start, long end) {
        public static Range of(long offset) {
            return new Range(offset, offset + 1);
        }

        public boolean isEmpty() {
            return start >= end;
        }

        /// Returns the smallest range that includes both.
        public Range span(Range other) {
            return new Range(Math.min(start, other.start), Math.max(end, other.end));
        }

        /// Returns the offsets that are in both.
        public Range within(Range other) {
            return new Range(Math.max(start, other.start), Math.min(end, other.end));
        }
    }

    /// Returns the current offset range of each partition of these topics, skipping topics that do not exist.
    public Map<TopicPartition, Range> wholeOf(Collection<String> topics) {
        var partitions = topics.stream()
                .flatMap(topic -> consumer.partitionsFor(topic).stream())
                .map(info -> new TopicPartition(info.topic(), info.partition()))
                .toList();
        var starts = consumer.beginningOffsets(partitions);
        var ranges = new HashMap<TopicPartition, Range>();
        consumer.endOffsets(partitions)
                .forEach((id, end) -> ranges.put(id, new Range(starts.getOrDefault(id, 0L), end)));
        return ranges;
    }

    /// Reads the ranges, and returns those left unread at the timeout; empty if the scan is complete.
    ///
    /// @param visitor returns whether to continue with the record's partition
    public Map<TopicPartition, Range> read(
            Map<TopicPartition, Range> ranges, Predicate<ConsumerRecord<byte[], byte[]>> visitor) {
        long deadlineNs = System.nanoTime() + patience.toNanos();
        var left = new HashMap<>(ranges);
        left.values().removeIf(Range::isEmpty);
        if (left.isEmpty()) {
            return left;
        }
        consumer.assign(List.copyOf(left.keySet()));
        try {
            left.forEach((id, range) -> consumer.seek(id, range.start));
            while (!left.isEmpty() && System.nanoTime() - deadlineNs < 0) {
                var polled = consumer.poll(POLL);
                left.replaceAll((id, range) -> visit(id, range, polled.records(id), visitor));
                left.values().removeIf(Range::isEmpty);
            }
            return left;
        } finally {
            consumer.unsubscribe();
        }
    }

    /// Reads the ranges to their ends, and returns false if that timed out.
    public boolean readAll(
            Map<TopicPartition, Range> ranges, java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> visitor) {
        return read(ranges, record -> {
                    visitor.accept(record);
                    return true;
                })
                .isEmpty();
    }

    private Range visit(
            TopicPartition id,
            Range range,
            List<ConsumerRecord<byte[], byte[]>> records,
            Predicate<ConsumerRecord<byte[], byte[]>> visitor) {
        boolean wantsMore =
                records.stream().filter(record -> record.offset() < range.end).allMatch(visitor);
        // The position also advances past transaction markers, which no poll returns.
        var rest = new Range(wantsMore ? consumer.position(id) : range.end, range.end);
        if (rest.isEmpty()) {
            consumer.pause(List.of(id));
        }
        return rest;
    }
}
