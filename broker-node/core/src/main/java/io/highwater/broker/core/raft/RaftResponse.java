package io.highwater.broker.core.raft;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.wire.Records;
import java.util.OptionalInt;

/// A response between replicas of the quorum. Each carries the responder's latest epoch, so that a requester with an
/// older epoch can catch up.
public sealed interface RaftResponse {
    /// Returns the responder's current epoch.
    int epoch();

    /// Returns the leader's id, if the responder knows it.
    OptionalInt leaderId();

    /// The request was rejected with an error.
    record Failed(ErrorCode error, int epoch, OptionalInt leaderId) implements RaftResponse {}

    /// The response to a [RaftRequest.Vote].
    record Voted(int epoch, OptionalInt leaderId, boolean granted) implements RaftResponse {}

    /// The response to [RaftRequest.BeginEpoch] and [RaftRequest.EndEpoch].
    record Noted(int epoch, OptionalInt leaderId) implements RaftResponse {}

    /// The leader's records for a fetch; empty if there were no new ones.
    record Fetched(int epoch, OptionalInt leaderId, long highWatermark, Records records) implements RaftResponse {}

    /// The follower's log has diverged: in the leader's log, the follower's last epoch ends at or before `end`.
    record Diverged(int epoch, OptionalInt leaderId, LogPosition end) implements RaftResponse {}

    /// The leader has deleted the requested records, so the follower must fetch this snapshot first.
    record SnapshotFirst(int epoch, OptionalInt leaderId, LogPosition snapshot) implements RaftResponse {}

    /// A chunk of a snapshot.
    ///
    /// @param size the size of the whole snapshot, in bytes
    record SnapshotPart(int epoch, OptionalInt leaderId, LogPosition snapshot, long size, long position, Records bytes)
            implements RaftResponse {}
}
