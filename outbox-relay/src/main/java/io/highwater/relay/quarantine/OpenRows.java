package io.highwater.relay.quarantine;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.apache.kafka.common.TopicPartition;

/// The unresolved rows of the quarantine. Keeps the oldest in memory and only counts the rest, because a missing topic
/// can quarantine millions. Performs no I/O.
///
/// Thread-safety: none.
final class OpenRows {
    private final int capacity;
    private final Map<String, Entry> held = new LinkedHashMap<>();
    private final Map<String, Decision> lastDecisions = new HashMap<>();
    private long onlyCounted;

    /// A row and the position of its quarantine record.
    record Entry(QuarantinedRow row, TopicPartition partition, long offset) {}

    /// @param capacity the maximum number of rows in memory
    OpenRows(int capacity) {
        this.capacity = capacity;
    }

    /// Adds a row. Repeated quarantines of a row count once. A row whose id is already used by another source or
    /// topic gets a suffix.
    void add(Entry entry) {
        var row = hasIdOfAnother(entry.row()) ? entry.row().withDistinctId() : entry.row();
        if (isDecided(row)) {
            return;
        }
        if (held.containsKey(row.id()) || (onlyCounted == 0 && held.size() < capacity)) {
            held.put(row.id(), new Entry(row, entry.partition(), entry.offset()));
        } else {
            onlyCounted++;
        }
    }

    private boolean hasIdOfAnother(QuarantinedRow row) {
        var open = held.get(row.id());
        var decision = lastDecisions.get(row.id());
        var distinctId = row.withDistinctId().id();
        return (open != null && !row.goes(open.row().source(), open.row().topic()))
                || wasDecided(distinctId)
                || (decision != null && !decision.covers(row));
    }

    void add(Decision decision) {
        lastDecisions.merge(
                decision.id(), decision, BinaryOperator.maxBy(Comparator.comparing(Decision::quarantinedAt)));
        find(decision.id()).filter(entry -> isDecided(entry.row())).ifPresent(_ -> held.remove(decision.id()));
    }

    private boolean isDecided(QuarantinedRow row) {
        var decision = lastDecisions.get(row.id());
        return decision != null && !row.at().isAfter(decision.quarantinedAt());
    }

    boolean wasDecided(String id) {
        return lastDecisions.containsKey(id);
    }

    Optional<Entry> find(String id) {
        return Optional.ofNullable(held.get(id));
    }

    long count() {
        return held.size() + onlyCounted;
    }

    List<QuarantinedRow> oldest(int limit) {
        return held.values().stream().limit(limit).map(Entry::row).toList();
    }

    /// Whether to reread the topics from the start, because there is capacity for rows that were only counted.
    boolean hasRoomForCounted() {
        return onlyCounted > 0 && held.size() <= capacity / 2;
    }
}
