package io.highwater.broker.core.tier;

import java.util.List;
import java.util.Optional;

/// Finds the offset up to which a manifest's segments match the local log. Two logs with the same batch at an offset
/// are assumed to be equal up to there, so the search starts at the end and usually compares only one batch.
final class Comparison {
    private long sameUpTo;
    private long differentFrom = Long.MAX_VALUE;

    void compared(TierStep.Compare step, boolean isSame) {
        if (isSame) {
            sameUpTo = step.offset() + 1;
        } else {
            differentFrom = step.segment().baseOffset();
        }
    }

    /// Returns the next comparison step, or empty once the result of [#shared] is certain.
    Optional<TierStep> next(List<RemoteLogSegmentMetadata> segments, TieredLog log) {
        return shared(segments, log).reversed().stream()
                .findFirst()
                .filter(last -> commonEnd(last, log) > Math.max(sameUpTo, log.localStartOffset()))
                .map(last -> new TierStep.Compare(last, commonEnd(last, log) - 1));
    }

    /// Returns the leading segments that match the log. The last one may extend beyond the log end.
    List<RemoteLogSegmentMetadata> shared(List<RemoteLogSegmentMetadata> segments, TieredLog log) {
        int count = segments.size();
        while (count > 0 && !mayAgree(segments.get(count - 1), log)) {
            count--;
        }
        return segments.subList(0, count);
    }

    private boolean mayAgree(RemoteLogSegmentMetadata segment, TieredLog log) {
        boolean isOnDisk = commonEnd(segment, log) > log.localStartOffset();
        return segment.baseOffset() < Math.min(differentFrom, log.nextOffset())
                && (isOnDisk ? segment.fitsEpochsOf(log) : segment.hasColdRecordsOf(log));
    }

    private static long commonEnd(RemoteLogSegmentMetadata segment, TieredLog log) {
        return Math.min(segment.endOffset(), log.nextOffset());
    }
}
