package io.highwater.relay.quarantine;

import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/// The quarantined rows without a decision. It holds the oldest ones and only counts the others: a missing topic can
/// put millions there. Pure.
///
/// Thread-safety: none.
final class OpenRows {
    private final int capacity;
    private final Map<String, Entry> held = new LinkedHashMap<>();
    private final Map<String, Instant> decidedUpTo = new HashMap<>();
    private long onlyCounted;

    /// A row and where its record is.
    record Entry(QuarantinedRow row, TopicPartition partition, long offset) {}

    /// @param capacity how many rows are held
    OpenRows(int capacity) {
        this.capacity = capacity;
    }

    /// A row that was quarantined more than once is one row.
    void add(Entry entry) {
        var row = entry.row();
        if (isDecided(row)) {
            return;
        }
        if (held.containsKey(row.id()) || (onlyCounted == 0 && held.size() < capacity)) {
            held.put(row.id(), entry);
        } else {
            onlyCounted++;
        }
    }

    void add(Decision decision) {
        decidedUpTo.merge(decision.id(), decision.quarantinedAt(), (one, other) -> one.isAfter(other) ? one : other);
        find(decision.id()).filter(entry -> isDecided(entry.row())).ifPresent(_ -> held.remove(decision.id()));
    }

    private boolean isDecided(QuarantinedRow row) {
        var upTo = decidedUpTo.get(row.id());
        return upTo != null && !row.at().isAfter(upTo);
    }

    boolean wasDecided(String id) {
        return decidedUpTo.containsKey(id);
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
