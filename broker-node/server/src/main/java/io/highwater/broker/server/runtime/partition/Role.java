package io.highwater.broker.server.runtime.partition;

/// What this node's replica is to its partition. It changes with the leader epoch; the log stays.
public sealed interface Role permits LeaderRole, FollowerRole, Leaderless {
    /// The epoch in which it has this role.
    int leaderEpoch();

    /// Everything before it is acknowledged, as far as this node knows.
    long highWatermark();
}
