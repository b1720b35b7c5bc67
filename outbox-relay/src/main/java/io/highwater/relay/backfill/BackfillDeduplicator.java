package io.highwater.relay.backfill;

import io.highwater.router.internal.OutboxRow;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/// Determines which rows a backfill can skip because they are already in their topics. In doubt, a row is sent.
///
/// A row whose record the topic has deleted is resent, and would become the last record of its key, so the key's later
/// rows are resent too. A missing row that the topic cannot have deleted was committed after them, and is correctly the
/// last.
///
/// Thread-safety: none; owned by the engine's thread.
final class BackfillDeduplicator implements AutoCloseable {
    private final SentRecordReader records;
    private final RecordWindow window;
    private final int capacity;
    private final boolean followsBackfill;
    private final Map<String, Instant> wholeAfter = new HashMap<>();

    /// Maps the digest of topic and key to an older row's offset, which the key's later rows must follow.
    private final Map<Long, Long> barriers = new HashMap<>();

    /// Overflow of `barriers`, 4 MB at most. All later rows of these keys are sent, as are those of any key that
    /// hashes to the same bit.
    private final BitSet furtherKeys = new BitSet();

    /// @param records the reader, which is closed with this deduplicator
    /// @param capacity how many records are read ahead, and how many keys are remembered
    /// @param followsBackfill whether an interrupted backfill may have written an old row after newer ones;
    ///     otherwise the topic is in commit order
    BackfillDeduplicator(SentRecordReader records, int capacity, boolean followsBackfill) {
        this.records = records;
        this.window = new RecordWindow(capacity);
        this.capacity = capacity;
        this.followsBackfill = followsBackfill;
    }

    /// Whether the row can be skipped. Must be called once per row, oldest first.
    ///
    /// @throws ForwardingFailedException if the cluster does not respond
    boolean contains(OutboxRow row) {
        var topic = row.topic();
        var wholeSince = wholeAfter.computeIfAbsent(topic, _ -> open(topic, row.created()));
        var found = window.take(topic, row.id(), row.created()).orElse(null);
        if (row.orderingKey().isEmpty()) {
            return found != null;
        }
        var key = RecordWindow.digest(topic, row.orderingKey().get());
        if (found == null) {
            if (!row.created().isAfter(wholeSince) || !window.hasSeenAllOf(topic)) {
                raiseBarrier(key, Long.MAX_VALUE);
            }
            return false;
        }
        if (found.offset() < barriers.getOrDefault(key, 0L) || furtherKeys.get(bitOf(key))) {
            records.mayRepeat(topic, "older rows of their keys had to be sent, and must not be the last");
            raiseBarrier(key, Long.MAX_VALUE);
            return false;
        }
        if (followsBackfill && found.isLate()) {
            raiseBarrier(key, found.offset());
        }
        return true;
    }

    private Instant open(String name, Instant from) {
        var topic = records.open(name, from);
        topic.partitions().forEach(partition -> window.add(name, partition));
        return topic.wholeAfter();
    }

    private void raiseBarrier(long key, long offset) {
        if (window.isExhausted()) {
            return;
        }
        if (barriers.size() < capacity || barriers.containsKey(key)) {
            barriers.put(key, offset);
        } else {
            furtherKeys.set(bitOf(key));
        }
    }

    private static int bitOf(long key) {
        return Math.floorMod(key, 1 << 24);
    }

    @Override
    public void close() {
        records.close();
    }
}
