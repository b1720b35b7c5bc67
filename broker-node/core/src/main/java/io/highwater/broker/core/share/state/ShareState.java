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

    /// A change that says nothing, and is fenced like this one.
    public ShareState onlyEpochs() {
        return new ShareState(stateEpoch, leaderEpoch, UNKNOWN, UNKNOWN, List.of());
    }

    /// How many offsets before `endOffset` are not finished, or [#UNKNOWN] (KIP-1226).
    public long lag(long endOffset) {
        return startOffset < 0 || finishedCount < 0 ? UNKNOWN : Math.max(0, endOffset - startOffset - finishedCount);
    }

    /// The start offset never goes back, so a change that comes late does no harm.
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
