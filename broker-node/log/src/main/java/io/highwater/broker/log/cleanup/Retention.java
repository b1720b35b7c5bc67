package io.highwater.broker.log.cleanup;

import io.highwater.broker.log.index.TimeIndex;
import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.segment.LogSegments;

/// Computes how many of a log's oldest segments exceed its retention limits. Has no side effects.
///
/// @param retentionMs a segment is deleted when its newest record is older than this; negative for no limit
/// @param retentionBytes the oldest segments are deleted while the rest is at least this large; negative for no limit
/// @param logStartOffset a segment that lies entirely before this offset is always deleted
/// @param deletableEnd the high watermark; a segment that extends beyond it is never deleted
public record Retention(long retentionMs, long retentionBytes, long logStartOffset, long deletableEnd) {
    /// Returns how many of the oldest segments may be deleted. The active segment is included only because of its
    /// age or a limit of 0 bytes, and never if it is empty.
    public int expired(LogSegments segments, long nextOffset, long nowMs) {
        var excess = segments.size() - retentionBytes;
        var count = 0;
        while (count < segments.count()) {
            var segment = segments.get(count);
            var isActive = count == segments.count() - 1;
            if (segments.endOf(count, nextOffset) > deletableEnd || (isActive && segment.size() == 0)) {
                break;
            }
            var outgrown = retentionBytes >= 0 && excess >= segment.size();
            var passed = !isActive && segments.endOf(count, nextOffset) <= logStartOffset;
            if (!outgrown && !passed && !hasExpired(segment, nowMs)) {
                break;
            }
            excess -= segment.size();
            count++;
        }
        return count;
    }

    private boolean hasExpired(LogSegment segment, long nowMs) {
        return retentionMs >= 0 && nowMs - newestMs(segment, nowMs) > retentionMs;
    }

    /// Returns the segment's largest timestamp, or the time of its last append if that timestamp is missing or in
    /// the future, which would retain the segment forever.
    private static long newestMs(LogSegment segment, long nowMs) {
        var newest = segment.maxTimestamp();
        return newest == TimeIndex.NO_TIMESTAMP || newest > nowMs ? segment.lastAppendMs() : newest;
    }
}
