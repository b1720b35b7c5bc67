package io.highwater.broker.log.segment;

import java.nio.file.Path;
import java.util.List;

/// The corrupt ranges that a scrub has found in a segment. Corrupt batches are not served; a read that needs one fails.
///
/// @param file the segment's log file
/// @param ranges the corrupt ranges, ordered by position
record Damages(Path file, List<DamagedRange> ranges) {
    Damages {
        ranges = List.copyOf(ranges);
    }

    /// Throws if a search has found a corrupt batch, or has skipped one as if compaction had removed it.
    ///
    /// @param position the position of the batch that the search for `offset` found
    /// @param baseOffset the base offset of that batch
    void requireGood(long offset, int position, long baseOffset) {
        for (var range : ranges) {
            var isPassedOver = range.end() == position && range.offset() <= offset && offset < baseOffset;
            if (range.position() == position || isPassedOver) {
                throw damaged(range);
            }
        }
    }

    /// Returns how many of the `bytes` from `position` on precede any corruption and can be served.
    ///
    /// @throws CorruptBatchException if `position` is in a corrupt range
    int goodBytes(int position, int bytes) {
        var good = bytes;
        for (var range : ranges) {
            if (position >= range.position() && position < range.end()) {
                throw damaged(range);
            }
            if (range.position() > position) {
                good = Math.min(good, range.position() - position);
            }
        }
        return good;
    }

    private CorruptBatchException damaged(DamagedRange range) {
        return new CorruptBatchException(file, range.position(), range.reason());
    }
}
