package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.assignor.Partition;
import java.util.List;
import java.util.Map;

/// An idempotent request from a share group to the share coordinators, to initialize or delete partition state.
///
/// @param stateEpoch fences earlier changes, and leaders that have read an earlier state
/// @param startOffsets the partitions to initialize, with their start offsets
/// @param deletions the partitions whose state is deleted
public record StateChange(
        String groupId, int stateEpoch, Map<Partition, Long> startOffsets, List<Partition> deletions) {
    /// A start offset that the partition's leader chooses according to `share.auto.offset.reset`.
    public static final long UNDECIDED = -1;
}
