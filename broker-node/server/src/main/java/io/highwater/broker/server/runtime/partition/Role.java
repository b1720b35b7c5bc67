package io.highwater.broker.server.runtime.partition;

/// The role of this node's replica in its partition. It changes with the leader epoch, while the log remains.
public sealed interface Role permits LeaderRole, FollowerRole, Leaderless {
    /// The epoch in which it has this role.
    int leaderEpoch();

    /// Everything before it is acknowledged, as far as this node knows.
    long highWatermark();
}
