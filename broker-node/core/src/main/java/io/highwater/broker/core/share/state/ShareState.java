package io.highwater.broker.core.share.state;

import java.util.List;
import java.util.stream.Stream;

/// The stored state of a share partition, or an update to it.
///
/// @param stateEpoch the group epoch at which the state was initialized
/// @param leaderEpoch the epoch of the last leader that read the state, or [#UNKNOWN]
/// @param startOffset the offset before which all records are finished; [#UNKNOWN] until a leader has set it
/// @param finishedCount the number of finished records from the start offset on, or [#UNKNOWN]
public record ShareState(
        int stateEpoch, int leaderEpoch, long startOffset, int finishedCount, List<StateBatch> batches) {
    public static final int UNKNOWN = -1;
    public static final ShareState NONE = initial(0, UNKNOWN);

    public static ShareState initial(int stateEpoch, long startOffset) {
        return new ShareState(stateEpoch, UNKNOWN, startOffset, startOffset < 0 ? UNKNOWN : 0, List.of());
    }

    /// Returns an empty change with the same epochs, which is fenced whenever this one would be.
    public ShareState onlyEpochs() {
        return new ShareState(stateEpoch, leaderEpoch, UNKNOWN, UNKNOWN, List.of());
    }

    /// Returns the number of unfinished offsets before `endOffset`, or [#UNKNOWN] (KIP-1226).
    public long lag(long endOffset) {
        return startOffset < 0 || finishedCount < 0 ? UNKNOWN : Math.max(0, endOffset - startOffset - finishedCount);
    }

    /// Applies a change. The start offset never decreases, so a late change is harmless.
    ShareState with(ShareState change) {
        var start = Math.max(startOffset, change.startOffset);
        return new ShareState(
                stateEpoch,
                Math.max(leaderEpoch, change.leaderEpoch),
                start,
                change.startOffset == start ? change.finishedCount : finishedCount,
                StateBatch.merge(Stream.concat(batches.stream(), change.batches.stream()), start));
    }
}
