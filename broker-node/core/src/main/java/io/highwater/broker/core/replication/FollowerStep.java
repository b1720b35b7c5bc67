package io.highwater.broker.core.replication;

import io.highwater.broker.protocol.ErrorCode;

/// The action that a follower takes on a fetch response, before it fetches again.
public sealed interface FollowerStep {
    /// Append the records unchanged, then call [PartitionFollower#appended].
    record Append() implements FollowerStep {}

    /// Truncate the log to `offset`. The removed records were never acknowledged, except after an unclean election,
    /// in which case `lostFrom` is less than `lostTo`.
    ///
    /// @param lostFrom the offset of the first acknowledged record that is lost
    /// @param lostTo the offset after the last acknowledged record that is lost
    record Truncate(long offset, long lostFrom, long lostTo) implements FollowerStep {}

    /// Truncate the whole log and restart it at `offset`, because the leader has deleted the earlier records.
    record StartOver(long offset) implements FollowerStep {}

    /// Ignore the response, because it is stale.
    record Ignore() implements FollowerStep {}

    /// Back off and fetch again. The error is temporary: the leader or the follower has stale metadata.
    record Wait(ErrorCode error) implements FollowerStep {}
}
