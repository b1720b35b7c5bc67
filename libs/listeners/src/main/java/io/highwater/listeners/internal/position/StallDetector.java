package io.highwater.listeners.internal.position;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects stalled partitions by comparing one consumer's positions with the end offsets.
///
/// Thread-safety: [#stalls] by any thread, the rest by one.
final class StallDetector {
    private static final Logger LOG = LoggerFactory.getLogger(StallDetector.class);

    private final MonitoredConsumer consumer;
    private final String group;
    private final Duration limit;
    private final Map<Position, Duration> unmovedSince = new HashMap<>();
    private volatile Map<Position, String> stalls = Map.of();

    private record Position(TopicPartition partition, long offset) {}

    /// @param limit how long the consumer may wait for Kafka without a position advancing
    StallDetector(MonitoredConsumer consumer, String group, Duration limit) {
        this.consumer = consumer;
        this.group = group;
        this.limit = limit;
    }

    /// Returns a description of each stalled partition.
    Stream<String> stalls() {
        var positions = consumer.positions();
        return stalls.entrySet().stream()
                .filter(stall -> Objects.equals(
                        positions.get(stall.getKey().partition()),
                        stall.getKey().offset()))
                .map(Map.Entry::getValue);
    }

    void reset() {
        unmovedSince.clear();
        stalls = Map.of();
    }

    /// Returns the stalled partitions, and logs the new ones.
    Set<TopicPartition> check(Map<TopicPartition, LogEnd> ends) {
        var waited = consumer.waited();
        var behind = new HashMap<Position, String>();
        consumer.positions().forEach((partition, offset) -> {
            var position = new Position(partition, offset);
            var end = ends.get(partition);
            if (end != null && shouldMove(position, end)) {
                behind.put(position, describe(position, end));
            }
        });
        unmovedSince.keySet().retainAll(behind.keySet());
        behind.keySet()
                .removeIf(position -> waited.minus(unmovedSince.computeIfAbsent(position, _ -> waited))
                                .compareTo(limit)
                        < 0);
        behind.forEach((position, sentence) -> {
            if (!stalls.containsKey(position)) {
                LOG.warn("waiting for {}", sentence);
            }
        });
        stalls = Map.copyOf(behind);
        return behind.keySet().stream().map(Position::partition).collect(Collectors.toSet());
    }

    /// Whether the position should advance. One beyond the end offset is normal while a transaction is open.
    private boolean shouldMove(Position position, LogEnd end) {
        return end.equals(LogEnd.NO_LEADER)
                || position.offset() < end.offset()
                || (position.offset() > end.offset() && end.lacksEpoch(consumer.leaderEpoch(position.partition())));
    }

    private String describe(Position position, LogEnd end) {
        return "records of %s for the group %s: it stands still %s, and %s"
                .formatted(
                        position.partition(),
                        group,
                        position.offset() == MonitoredConsumer.UNKNOWN
                                ? "without a position"
                                : "at offset " + position.offset(),
                        end.equals(LogEnd.NO_LEADER) ? "no leader answers" : "the log ends at " + end.offset());
    }
}
