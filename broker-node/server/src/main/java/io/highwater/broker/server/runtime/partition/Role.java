package io.highwater.broker.server.runtime.partition;

/// The role of this node's replica in its partition. It changes with the leader epoch, while the log remains.
public sealed interface Role permits LeaderRole, FollowerRole, Leaderless {
    /// Returns the leader epoch of this role.
    int leaderEpoch();

    /// Returns the offset below which all records are committed, as far as this node knows.
    long highWatermark();
}
