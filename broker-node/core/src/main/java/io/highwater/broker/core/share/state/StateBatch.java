package io.highwater.broker.core.share.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A range of offsets with the same stored delivery state. An offset that is in no batch has not been delivered.
///
/// @param lastOffset the last offset, inclusive
/// @param state one of the constants of this class; the acquired state (1) is never stored
public record StateBatch(long firstOffset, long lastOffset, byte state, short deliveryCount) {
    public static final byte AVAILABLE = 0;
    public static final byte ACKNOWLEDGED = 2;
    /// The state of a rejected or exhausted record whose dead letter may not be written yet.
    public static final byte ARCHIVING = 3;

    public static final byte ARCHIVED = 4;

    /// A record's state only advances in this order, so repeated or late writes are harmless, as in Apache Kafka.
    private static final Comparator<StateBatch> PROGRESS =
            Comparator.comparingInt(StateBatch::deliveryCount).thenComparingInt(StateBatch::state);

    /// Returns the fewest sorted batches that give each offset from `startOffset` on its most advanced state.
    static List<StateBatch> merge(Stream<StateBatch> batches, long startOffset) {
        var ahead = batches.sorted(Comparator.comparingLong(StateBatch::firstOffset))
                .collect(Collectors.toCollection(ArrayDeque::new));
        var begun = new PriorityQueue<>(PROGRESS.reversed());
        var merged = new ArrayList<StateBatch>();
        var offset = startOffset;
        while (!ahead.isEmpty() || !begun.isEmpty()) {
            var nextBegin = ahead.isEmpty() ? Long.MAX_VALUE : ahead.getFirst().firstOffset;
            if (!ahead.isEmpty() && (nextBegin <= offset || begun.isEmpty())) {
                offset = Math.max(offset, nextBegin);
                begun.add(ahead.removeFirst());
                continue;
            }
            var furthest = begun.element();
            var last = Math.min(furthest.lastOffset, nextBegin - 1);
            if (last < offset) {
                begun.remove();
            } else {
                new StateBatch(offset, last, furthest.state, furthest.deliveryCount).addTo(merged);
                offset = last + 1;
            }
        }
        return List.copyOf(merged);
    }

    /// Appends this batch to a list with lower offsets, merging it into the last one if it continues that.
    public void addTo(List<StateBatch> batches) {
        var continues = !batches.isEmpty()
                && batches.getLast().lastOffset + 1 == firstOffset
                && PROGRESS.compare(batches.getLast(), this) == 0;
        batches.add(
                continues ? new StateBatch(batches.removeLast().firstOffset, lastOffset, state, deliveryCount) : this);
    }
}
