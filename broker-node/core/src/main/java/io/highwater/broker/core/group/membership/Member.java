package io.highwater.broker.core.group.membership;

/// One member of a group, modified by its [MembershipState] and [Membership].
public final class Member<D extends MemberMetadata, U extends Comparable<U>> {
    static final long NEVER = Long.MAX_VALUE;

    private final String id;
    D details;
    CurrentAssignment<U> progress = CurrentAssignment.none();

    /// The position of the member's latest record in the group's log. Responses wait until that record is written.
    long position;

    long sessionEndMs = NEVER;

    /// The deadline by which the member must complete a requested rebalance step.
    long dueMs = NEVER;

    /// The time since which the member has been waiting for its assignment to settle.
    long waitingSinceMs = NEVER;

    /// Whether the assignment has changed within one epoch, and the member has not yet reported the new one as
    /// owned.
    boolean isUnconfirmed;

    Member(String id, D details) {
        this.id = id;
        this.details = details;
    }

    public String id() {
        return id;
    }

    public D details() {
        return details;
    }

    public CurrentAssignment<U> progress() {
        return progress;
    }
}
