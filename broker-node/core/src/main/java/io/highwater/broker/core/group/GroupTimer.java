package io.highwater.broker.core.group;

/// Identifies a timer of the group coordinator. Timers are compared by value, so hosts can use them as map keys.
public sealed interface GroupTimer {
    /// Fires when a member has sent no heartbeat for its session timeout. In a consumer group, it also fires when
    /// the member has not revoked partitions within its rebalance timeout.
    record SessionTimeout(String groupId, String memberId) implements GroupTimer {}

    /// Ends the wait for the members' JoinGroup requests.
    record JoinDeadline(String groupId) implements GroupTimer {}

    /// Ends the wait for the members' SyncGroup requests.
    record SyncDeadline(String groupId) implements GroupTimer {}

    /// Triggers the check for offsets that have been unused for the retention time.
    record OffsetExpiry() implements GroupTimer {}
}
