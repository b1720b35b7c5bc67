package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.assignor.Partition;
import java.util.List;
import java.util.Map;

/// What a group asks of the share coordinators. Asking twice does no more than asking once.
///
/// @param stateEpoch   fences earlier changes, and leaders that have read an earlier state
/// @param startOffsets where partitions begin anew
/// @param deletions    partitions whose state goes
public record StateChange(
        String groupId, int stateEpoch, Map<Partition, Long> startOffsets, List<Partition> deletions) {
    /// In place of an offset: the partition's leader decides by `share.auto.offset.reset`.
    public static final long UNDECIDED = -1;
}
