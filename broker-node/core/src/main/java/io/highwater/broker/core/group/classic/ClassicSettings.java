package io.highwater.broker.core.group.classic;

/// The settings of classic groups.
public interface ClassicSettings {
    /// The shortest session that a member may ask for.
    int minSessionTimeoutMs();

    /// The longest session that a member may ask for.
    int maxSessionTimeoutMs();

    /// How long the first rebalance of an empty group waits for more members.
    int initialRebalanceDelayMs();

    /// The most members of a group.
    int maxSize();

    /// How long a new member may wait for its first join to complete without heartbeats.
    int newMemberJoinTimeoutMs();
}
