package io.highwater.broker.core.group.state;

/// Names a time by which something must have happened in a group.
///
/// @param memberId empty for a deadline of the whole group
public record Deadline(Phase phase, String groupId, String memberId) {
    /// What ends at the deadline.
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
