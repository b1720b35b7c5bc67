package io.highwater.broker.log.segment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// The segments of a log by base offset; never empty once the log is open, and the last one is the active one.
///
/// Thread-safety: none; owned by the log's shard.
public final class LogSegments {
    private final List<LogSegment> segments = new ArrayList<>();

    /// Adds a segment behind all others.
    public void add(LogSegment segment) {
        if (!segments.isEmpty() && segment.baseOffset() <= active().baseOffset()) {
            throw new IllegalStateException(
                    "segment %s cannot follow segment %s".formatted(segment.baseOffset(), active().baseOffset()));
        }
        segments.add(segment);
    }

    /// Whether there is none yet.
    public boolean isEmpty() {
        return segments.isEmpty();
    }

    /// Bytes of all.
    public long size() {
        var total = 0L;
        for (var segment : segments) {
            total += segment.size();
        }
        return total;
    }

    /// Slot of the oldest segment that is known to be damaged; the active one is never checked.
    public OptionalInt firstDamaged() {
        for (var i = 0; i < segments.size() - 1; i++) {
            if (segments.get(i).batches().isDamaged()) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    /// How many there are.
    public int count() {
        return segments.size();
    }

    /// The one that takes appends.
    public LogSegment active() {
        return segments.getLast();
    }

    /// The oldest one.
    public LogSegment first() {
        return segments.getFirst();
    }

    /// The segment in slot `i`, oldest first.
    public LogSegment get(int i) {
        return segments.get(i);
    }

    /// Slot of the segment that would hold `offset`; 0 for an offset before all of them.
    public int floor(long offset) {
        var low = 0;
        var high = segments.size();
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (segments.get(middle).baseOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return Math.max(0, low - 1);
    }

    /// Returns the exclusive end offset of the segment at index `i`, which is the next segment's base offset.
    public long endOf(int i, long nextOffset) {
        return i + 1 < segments.size() ? segments.get(i + 1).baseOffset() : nextOffset;
    }

    /// Takes the oldest one out.
    public LogSegment removeFirst() {
        return segments.removeFirst();
    }

    /// Takes the newest one out.
    public LogSegment removeLast() {
        return segments.removeLast();
    }

    /// Puts one segment in the place of `replaced`, which follow each other.
    public void replace(List<LogSegment> replaced, LogSegment replacement) {
        var slot = segments.indexOf(replaced.getFirst());
        segments.subList(slot, slot + replaced.size()).clear();
        segments.add(slot, replacement);
    }

    /// Whether all of these are still here.
    public boolean contain(List<LogSegment> wanted) {
        return segments.containsAll(wanted);
    }

    /// The batch that holds `offset`, or the first one behind it, looked for in all segments.
    public Optional<Location> find(long offset) {
        for (var i = floor(offset); i < segments.size(); i++) {
            var found = segments.get(i).find(offset);
            if (found.isPresent()) {
                return Optional.of(new Location(segments.get(i), i, found.get()));
            }
        }
        return Optional.empty();
    }

    /// The location of a batch in the log.
    ///
    /// @param slot the segment's index, oldest first
    public record Location(LogSegment segment, int slot, BatchPosition batch) {}
}
