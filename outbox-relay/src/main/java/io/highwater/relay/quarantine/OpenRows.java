package io.highwater.relay.quarantine;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.apache.kafka.common.TopicPartition;

/// The quarantined rows without a decision. It holds the oldest ones and only counts the others: a missing topic can
/// put millions there. Pure.
///
/// Thread-safety: none.
final class OpenRows {
    private final int capacity;
    private final Map<String, Entry> held = new LinkedHashMap<>();
    private final Map<String, Decision> lastDecisions = new HashMap<>();
    private long onlyCounted;

    /// A row and where its record is.
    record Entry(QuarantinedRow row, TopicPartition partition, long offset) {}

    /// @param capacity how many rows are held
    OpenRows(int capacity) {
        this.capacity = capacity;
    }

    /// A row that was quarantined more than once is one row. One that has the id of another source's or topic's row
    /// gets a longer id.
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

    /// Whether the topics should be read from their beginning, because there is room for rows that were only counted.
    boolean hasRoomForCounted() {
        return onlyCounted > 0 && held.size() <= capacity / 2;
    }
}
