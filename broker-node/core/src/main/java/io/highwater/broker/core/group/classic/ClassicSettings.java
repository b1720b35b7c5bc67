package io.highwater.broker.core.group.classic;

/// The settings of classic groups.
public interface ClassicSettings {
    /// The minimum session timeout that a member may request.
    int minSessionTimeoutMs();

    /// The maximum session timeout that a member may request.
    int maxSessionTimeoutMs();

    /// How long the first rebalance of an empty group waits for more members.
    int initialRebalanceDelayMs();

    /// The maximum number of members in a group.
    int maxSize();

    /// How long a new member may wait for its first join to complete without heartbeats.
    int newMemberJoinTimeoutMs();
}
