package io.highwater.broker.core.raft;

import io.highwater.broker.protocol.ErrorCode;
import java.util.OptionalInt;

/// An action that the Raft host must execute. Each effect must complete before the next one begins, so that a vote is
/// on disk before it is sent to another node.
public sealed interface RaftEffect {
    /// Write the election state durably.
    record Persist(ElectionState election) implements RaftEffect {}

    /// Send a request to another replica.
    record Send(int node, RaftRequest request) implements RaftEffect {}

    /// Send the response to the request with this token.
    record Reply(long token, RaftResponse response) implements RaftEffect {}

    /// Respond to the fetch with this token: send a [RaftResponse.Fetched] with the records from `offset` on,
    /// whether or not they are flushed locally.
    record ReplyRecords(long token, int epoch, long offset, long highWatermark) implements RaftEffect {}

    /// All records before `offset` are committed and will never be truncated.
    record Committed(long offset) implements RaftEffect {}

    /// The leader has changed to another node, to this node, or to none.
    record Leader(int epoch, OptionalInt leaderId) implements RaftEffect {}

    /// Flush the appended records, and report completion with [RaftEvent.Flushed].
    record Flush() implements RaftEffect {}

    /// Respond to the request with this token: send a [RaftResponse.SnapshotPart] with the snapshot's bytes from
    /// `position` on.
    record ReplySnapshot(long token, int epoch, LogPosition snapshot, long position) implements RaftEffect {}

    /// The voter change with this token was committed or rejected.
    ///
    /// @param message the reason for a rejection, and the remedy
    record VotersChanged(long token, ErrorCode error, String message) implements RaftEffect {}
}
