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

    /// The member is removed unless it is heard of.
    public static Deadline session(String groupId, String memberId) {
        return new Deadline(Phase.SESSION, groupId, memberId);
    }

    /// The members of a classic group must have joined.
    public static Deadline join(String groupId) {
        return new Deadline(Phase.JOIN, groupId, "");
    }

    /// The members of a classic group must have fetched their assignments.
    public static Deadline sync(String groupId) {
        return new Deadline(Phase.SYNC, groupId, "");
    }
}
