package io.highwater.broker.log.cleanup;

import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.segment.LogSegments;
import io.highwater.broker.protocol.record.RecordBatch;

/// The dirty range of a log that is waiting for compaction, and its size.
///
/// ```
/// log start ── clean ── firstDirtyOffset ── dirty ── end ── not yet cleanable ── log end
/// ```
///
/// @param firstDirtyOffset the offset from which a record may supersede an older one with the same key
/// @param end only whole segments before this offset may be compacted now
/// @param cleanBytes the size of the segments before the first dirty one
/// @param dirtyBytes the size of the dirty segments before `end`
/// @param overdueMs by how much the oldest dirty record exceeds `max.compaction.lag.ms`; 0 if it does not
public record LogToClean(long firstDirtyOffset, long end, long cleanBytes, long dirtyBytes, long overdueMs) {
    /// Measures the clean and dirty parts of a log.
    ///
    /// @param cleanedUpTo the offset at which the last compaction is known to have ended
    /// @param stableEnd the limit for compaction: the last stable offset or the end of the durable part
    public static LogToClean of(
            LogSegments segments,
            long logStartOffset,
            long cleanedUpTo,
            long stableEnd,
            CompactionConfig config,
            long nowMs) {
        var active = segments.active().baseOffset();
        // After a truncation or a restart of the log, earlier compactions do not count.
        var first = cleanedUpTo > active ? logStartOffset : Math.max(cleanedUpTo, logStartOffset);
        var clean = 0L;
        var dirty = 0L;
        var end = first;
        var oldestMs = RecordBatch.NO_TIMESTAMP;
        for (var i = 0; i < segments.count() - 1; i++) {
            var segment = segments.get(i);
            var next = segments.get(i + 1).baseOffset();
            if (next <= first) {
                clean += segment.size();
                continue;
            }
            if (next > stableEnd || isTooYoung(segment, config, nowMs)) {
                break;
            }
            dirty += segment.size();
            end = next;
            oldestMs = older(oldestMs, segment);
        }
        var overdue = oldestMs == RecordBatch.NO_TIMESTAMP ? 0 : nowMs - oldestMs - config.maxLagMs();
        return new LogToClean(first, end, clean, dirty, Math.max(0, overdue));
    }

    private static boolean isTooYoung(LogSegment segment, CompactionConfig config, long nowMs) {
        return config.minLagMs() > 0 && segment.maxTimestamp() > nowMs - config.minLagMs();
    }

    private static long older(long oldestMs, LogSegment segment) {
        var first = segment.firstTimestamp();
        return first == RecordBatch.NO_TIMESTAMP || (oldestMs != RecordBatch.NO_TIMESTAMP && oldestMs < first)
                ? oldestMs
                : first;
    }

    /// Returns the dirty ratio, from 0 to 1.
    public double ratio() {
        return dirtyBytes == 0 ? 0 : (double) dirtyBytes / (cleanBytes + dirtyBytes);
    }

    /// Whether the minimum dirty ratio is reached, or a record has exceeded the maximum compaction lag.
    public boolean isDue(CompactionConfig config) {
        return dirtyBytes > 0 && (ratio() >= config.minDirtyRatio() || overdueMs > 0);
    }
}
