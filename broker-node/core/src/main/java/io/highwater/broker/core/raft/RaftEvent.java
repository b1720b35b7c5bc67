package io.highwater.broker.core.raft;

/// An input to the Raft state machine of one replica.
public sealed interface RaftEvent {
    /// Time has passed; see [Raft#nextDeadlineMs].
    record Tick() implements RaftEvent {}

    /// Another replica has sent a request. The effect with the response carries the same `token`.
    record Asked(long token, RaftRequest request) implements RaftEvent {}

    /// Another replica has responded to a request from this one.
    record Answered(int node, RaftRequest request, RaftResponse response) implements RaftEvent {}

    /// A request from this replica has failed: the connection was refused or broke, or the request timed out.
    record Unanswered(int node, RaftRequest request) implements RaftEvent {}

    /// All connections to the node broke, because its process has ended or the network has failed.
    record Disconnected(int node) implements RaftEvent {}

    /// This replica, as leader, has appended records of its epoch.
    record Appended() implements RaftEvent {}

    /// Everything before `nextOffset` is on stable storage.
    record Flushed(long nextOffset) implements RaftEvent {}

    /// An operator has requested a voter change. The effect with the result carries the same `token`.
    record ChangeVoters(long token, VoterChange change) implements RaftEvent {}

    /// This node is shutting down and should hand over its leadership.
    record Resign() implements RaftEvent {}
}
