package io.highwater.broker.core.group.state;

/// Identifies a session, join or sync deadline of a group.
///
/// @param memberId empty for a deadline of the whole group
public record Deadline(Phase phase, String groupId, String memberId) {
    /// The phase that the deadline ends.
    public enum Phase {
        SESSION,
        JOIN,
        SYNC
    }

    /// Returns the deadline for a member's next heartbeat, after which the member is removed.
    public static Deadline session(String groupId, String memberId) {
        return new Deadline(Phase.SESSION, groupId, memberId);
    }

    /// Returns the deadline for the JoinGroup requests of a classic group's members.
    public static Deadline join(String groupId) {
        return new Deadline(Phase.JOIN, groupId, "");
    }

    /// Returns the deadline for the SyncGroup requests of a classic group's members.
    public static Deadline sync(String groupId) {
        return new Deadline(Phase.SYNC, groupId, "");
    }
}
