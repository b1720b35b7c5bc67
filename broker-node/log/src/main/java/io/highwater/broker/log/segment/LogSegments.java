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

    /// Appends a segment, which becomes the active one.
    public void add(LogSegment segment) {
        if (!segments.isEmpty() && segment.baseOffset() <= active().baseOffset()) {
            throw new IllegalStateException(
                    "segment %s cannot follow segment %s".formatted(segment.baseOffset(), active().baseOffset()));
        }
        segments.add(segment);
    }

    public boolean isEmpty() {
        return segments.isEmpty();
    }

    /// Returns the total size of all segments, in bytes.
    public long size() {
        var total = 0L;
        for (var segment : segments) {
            total += segment.size();
        }
        return total;
    }

    /// Returns the slot of the oldest segment that is known to be corrupt, ignoring the active segment.
    public OptionalInt firstDamaged() {
        for (var i = 0; i < segments.size() - 1; i++) {
            if (segments.get(i).batches().isDamaged()) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    public int count() {
        return segments.size();
    }

    public LogSegment active() {
        return segments.getLast();
    }

    public LogSegment first() {
        return segments.getFirst();
    }

    /// Returns the segment in slot `i`, where 0 is the oldest.
    public LogSegment get(int i) {
        return segments.get(i);
    }

    /// Returns the slot of the segment that would contain `offset`, or 0 for an offset before all segments.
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

    public LogSegment removeFirst() {
        return segments.removeFirst();
    }

    public LogSegment removeLast() {
        return segments.removeLast();
    }

    /// Replaces consecutive segments with a single one.
    public void replace(List<LogSegment> replaced, LogSegment replacement) {
        var slot = segments.indexOf(replaced.getFirst());
        segments.subList(slot, slot + replaced.size()).clear();
        segments.add(slot, replacement);
    }

    /// Whether all the given segments are still part of the log.
    public boolean contain(List<LogSegment> wanted) {
        return segments.containsAll(wanted);
    }

    /// Searches all segments for the batch that contains `offset`, or else the first batch after it.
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
