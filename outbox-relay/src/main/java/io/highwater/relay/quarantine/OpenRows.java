package io.highwater.relay.quarantine;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BinaryOperator;
import org.apache.kafka.common.TopicPartition;

/// The unresolved rows of the quarantine. Keeps the oldest in memory and only counts the rest, because a missing topic
/// can quarantine millions. Performs no I/O.
///
/// Thread-safety: none.
final class OpenRows {
    private final int capacity;
    private final Map<String, Entry> listed = new LinkedHashMap<>();
    private final Map<String, Decision> lastDecisions = new HashMap<>();
    private final Map<List<String>, Long> releasedBySourceAndTopic = new HashMap<>();
    private long onlyCounted;
    private boolean isCountStale;

    /// A row and the position of its quarantine record.
    ///
    /// @param heldAs the number of a row that its relay sends once the topic works
    record Entry(QuarantinedRow row, TopicPartition partition, long offset, OptionalLong heldAs) {}

    /// @param capacity the maximum number of rows in memory
    OpenRows(int capacity) {
        this.capacity = capacity;
    }

    /// Adds a row. Repeated quarantines of a row count once. A row whose id is already used by another source or
    /// topic gets a suffix.
    void add(Entry entry) {
        var row = hasIdOfAnother(entry.row()) ? entry.row().withDistinctId() : entry.row();
        if (isDecided(row) || isReleased(entry)) {
            return;
        }
        if (listed.containsKey(row.id()) || (onlyCounted == 0 && listed.size() < capacity)) {
            listed.put(row.id(), new Entry(row, entry.partition(), entry.offset(), entry.heldAs()));
        } else {
            onlyCounted++;
        }
    }

    private boolean hasIdOfAnother(QuarantinedRow row) {
        var open = listed.get(row.id());
        var decision = lastDecisions.get(row.id());
        var distinctId = row.withDistinctId().id();
        return (open != null && !row.goes(open.row().source(), open.row().topic()))
                || wasDecided(distinctId)
                || (decision != null && !decision.covers(row));
    }

    void add(Decision decision) {
        lastDecisions.merge(
                decision.id(), decision, BinaryOperator.maxBy(Comparator.comparing(Decision::quarantinedAt)));
        find(decision.id()).filter(entry -> isDecided(entry.row())).ifPresent(_ -> listed.remove(decision.id()));
    }

    void add(Receipt receipt) {
        var key = List.of(receipt.source(), receipt.topic());
        if (receipt.upTo() > releasedBySourceAndTopic.getOrDefault(key, 0L)) {
            releasedBySourceAndTopic.put(key, receipt.upTo());
            listed.values().removeIf(this::isReleased);
            isCountStale |= onlyCounted > 0;
        }
    }

    /// Returns an empty instance for a rereading. It keeps the receipts, because they come after their rows.
    OpenRows withReceiptsOnly() {
        var empty = new OpenRows(capacity);
        empty.releasedBySourceAndTopic.putAll(releasedBySourceAndTopic);
        return empty;
    }

    private boolean isReleased(Entry entry) {
        var upTo = releasedBySourceAndTopic.getOrDefault(
                List.of(entry.row().source(), entry.row().topic()), 0L);
        return entry.heldAs().isPresent() && entry.heldAs().getAsLong() <= upTo;
    }

    private boolean isDecided(QuarantinedRow row) {
        var decision = lastDecisions.get(row.id());
        return decision != null && !row.at().isAfter(decision.quarantinedAt());
    }

    boolean wasDecided(String id) {
        return lastDecisions.containsKey(id);
    }

    Optional<Entry> find(String id) {
        return Optional.ofNullable(listed.get(id));
    }

    long count() {
        return listed.size() + onlyCounted;
    }

    /// Returns the sorted topics for which the rows in memory are held.
    List<String> awaitedTopics() {
        return listed.values().stream()
                .filter(entry -> entry.heldAs().isPresent())
                .map(entry -> entry.row().topic())
                .distinct()
                .sorted()
                .toList();
    }

    List<QuarantinedRow> oldest(int limit) {
        return listed.values().stream().limit(limit).map(Entry::row).toList();
    }

    /// Whether to reread the topics from the start, because rows that were only counted now fit or may be released.
    boolean needsRereading() {
        return isCountStale || (onlyCounted > 0 && listed.size() <= capacity / 2);
    }
}
