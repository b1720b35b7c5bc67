package io.highwater.broker.core.group.membership;

/// One member. Its [MembershipState] and [Membership] change it.
public final class Member<D extends MemberMetadata, U extends Comparable<U>> {
    static final long NEVER = Long.MAX_VALUE;

    private final String id;
    D details;
    CurrentAssignment<U> progress = CurrentAssignment.none();

    /// Where its newest record is in the group's log. It is told nothing before that is written.
    long position;

    long sessionEndMs = NEVER;

    /// By when it must have done what it was asked to.
    long dueMs = NEVER;

    /// Since when its heartbeats have found something to wait for.
    long waitingSinceMs = NEVER;

    /// Its assignment has changed within one epoch, and it has not said yet that it uses the new one.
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
