package io.highwater.relay.backfill;

import io.highwater.router.internal.OutboxRow;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/// Tells a backfill which rows it can leave out. In doubt a row is sent.
///
/// A row that its topic has dropped is sent again, and would end up as the last of its key. So the later rows of
/// that key follow it once more. A row that the topic cannot have dropped was committed after them, and is rightly
/// the last.
///
/// Thread-safety: none; owned by the engine's thread.
final class BackfillDeduplicator implements AutoCloseable {
    private final SentRecordReader records;
    private final RecordWindow window;
    private final int capacity;
    private final boolean followsBackfill;
    private final Map<String, Instant> wholeAfter = new HashMap<>();

    /// By the digest of topic and key: the offset of an older row, behind which the later rows must be.
    private final Map<Long, Long> barriers = new HashMap<>();

    /// The keys for which there was no room, in 4 MB at most. All their later rows are sent, as are those of a key
    /// that shares their bit.
    private final BitSet furtherKeys = new BitSet();

    /// @param records     is closed with this
    /// @param capacity    how many records are read ahead, and how many keys are remembered
    /// @param followsBackfill whether an unfinished backfill may have left an old row behind newer ones. Otherwise
    ///                        the order in the topic is that of the commits, and stands
    BackfillDeduplicator(SentRecordReader records, int capacity, boolean followsBackfill) {
        this.records = records;
        this.window = new RecordWindow(capacity);
        this.capacity = capacity;
        this.followsBackfill = followsBackfill;
    }

    /// Is asked once for each row, the oldest first.
    ///
    /// @throws ForwardingFailedException if the cluster does not answer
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
