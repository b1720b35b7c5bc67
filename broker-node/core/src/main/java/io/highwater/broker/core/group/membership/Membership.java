package io.highwater.broker.core.group.membership;

import io.highwater.broker.core.group.state.Completion;
import io.highwater.broker.core.group.state.CoordinatorRecord;
import io.highwater.broker.core.group.state.Deadline;
import io.highwater.broker.core.group.state.Effects;
import io.highwater.broker.core.group.state.Group;
import io.highwater.broker.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// Advances the members of one group through their epochs, and writes each step to the group's log.
///
/// 1. A change of members, subscriptions or topics bumps the group epoch ([#raiseEpoch]).
/// 2. The group type computes a target assignment for that epoch ([#setTargets]).
/// 3. Each member converges on it, one step per heartbeat ([#reconcile]), while the others keep consuming.
///
/// Sections: member validation; joining and leaving; target and reconciliation; deadlines; responses; all records.
///
/// Source: KIP-848. Share groups (KIP-932) and streams groups (KIP-1071) have the same epochs and records.
///
/// @param <D> the member metadata
/// @param <U> the unit of assignment, such as a partition
public final class Membership<D extends MemberMetadata, U extends Comparable<U>> {
    /// The minimum heartbeat interval of a waiting member: a tenth of the default.
    private static final int SHORTEST_INTERVAL_MS = 500;

    /// Limits a group to 2,000 heartbeats per second, even if all its members are waiting.
    private static final int HEARTBEATS_PER_MS = 2;

    /// A waiting member's heartbeat interval grows to a twentieth of the time that it has waited so far.
    private static final int WAITED_PER_INTERVAL = 20;

    private final Group group;
    private final MembershipState<D, U> membershipState;
    private final MemberRecords<D, U> records;
    private final Effects effects;

    public Membership(
            Group group, MembershipState<D, U> membershipState, MemberRecords<D, U> records, Effects effects) {
        this.group = group;
        this.membershipState = membershipState;
        this.records = records;
        this.effects = effects;
    }

    // ---- member validation

    /// Checks that the member exists. A static member is identified by its instance id.
    public Optional<HeartbeatError> checkIdentity(String memberId, @Nullable String instanceId) {
        if (instanceId == null) {
            return membershipState.member(memberId).isPresent()
                    ? Optional.empty()
                    : HeartbeatError.of(
                            ErrorCode.UNKNOWN_MEMBER_ID,
                            "Member %s is not a member of group %s.".formatted(memberId, group.id()));
        }
        var holder = membershipState.staticMember(instanceId);
        if (holder.isEmpty()) {
            return HeartbeatError.of(ErrorCode.UNKNOWN_MEMBER_ID, "Instance id %s is unknown.".formatted(instanceId));
        }
        return holder.get().id().equals(memberId)
                ? Optional.empty()
                : HeartbeatError.of(
                        ErrorCode.FENCED_INSTANCE_ID,
                        "Static member %s with instance id %s was fenced by member %s."
                                .formatted(memberId, instanceId, holder.get().id()));
    }

    /// Checks the member epoch of a heartbeat that is not a join.
    public Optional<HeartbeatError> checkEpoch(Member<D, U> member, ReportedAssignment<U> claim) {
        var known = member.progress.epoch();
        if (claim.epoch() == known || (claim.epoch() < known && member.progress.hasMissedAnswer(claim))) {
            return Optional.empty();
        }
        return HeartbeatError.of(
                ErrorCode.FENCED_MEMBER_EPOCH,
                "The member has a %s member epoch (%s) than the one known by the group coordinator (%s). The member must abandon all its partitions and rejoin."
                        .formatted(claim.epoch() > known ? "greater" : "smaller", claim.epoch(), known));
    }

    // ---- joining and leaving

    /// Adds a member or updates its metadata. It replaces another member that has the same instance id.
    public Member<D, U> put(String memberId, D details) {
        var former = membershipState
                .staticMember(details.instanceId())
                .filter(holder -> !holder.id().equals(memberId));
        if (former.isPresent()) {
            return replace(former.get(), memberId, details);
        }
        var known = membershipState.member(memberId);
        if (known.isPresent() && known.get().details.equals(details)) {
            return known.get();
        }
        var member = membershipState.put(memberId, details);
        member.position = group.log().put(records.details(memberId, details));
        return member;
    }

    private Member<D, U> replace(Member<D, U> former, String memberId, D details) {
        var target = membershipState.targets().get(former.id());
        var progress = former.progress.suspended(CurrentAssignment.JOIN);
        remove(former);
        membershipState.member(memberId).ifPresent(namesake -> {
            remove(namesake);
            raiseEpoch(membershipState.metadataHash());
        });
        var member = put(memberId, details);
        if (target != null) {
            setTarget(memberId, target);
        }
        setProgress(member, progress);
        return member;
    }

    /// Marks a static member as away. It keeps its assignment until it returns or its session expires.
    public void suspend(Member<D, U> member) {
        setProgress(member, member.progress.suspended(CurrentAssignment.AWAY));
        excuse(member);
    }

    /// Removes the member and releases its assignment immediately. The caller bumps the group epoch.
    public void remove(Member<D, U> member) {
        membershipState.remove(member);
        effects.cancel(session(member));
        group.log().put(records.progress(member.id(), null));
        setTarget(member.id(), null);
        group.log().put(records.details(member.id(), null));
    }

    // ---- target and reconciliation

    public void raiseEpoch(long metadataHash) {
        membershipState.setEpoch(membershipState.epoch() + 1, metadataHash);
        group.log().put(records.groupEpoch(membershipState.epoch(), metadataHash));
    }

    /// Whether the assignment interval has passed since the last target assignment, or there is none.
    public boolean isTargetDue(int intervalMs, long nowMs) {
        // Negative if the clock was set back, or another coordinator's was ahead.
        var sinceMs = effects.timestampMs(nowMs) - membershipState.assignedAtMs();
        return sinceMs >= intervalMs || sinceMs < 0 || membershipState.targets().isEmpty();
    }

    /// Sets the target assignment for the group epoch. Only changes are written.
    ///
    /// @param targets the targets of all members, by member id
    public void setTargets(Map<String, SortedSet<U>> targets, long nowMs) {
        targets.forEach((memberId, target) -> {
            if (!target.equals(membershipState.targets().get(memberId))) {
                setTarget(memberId, target);
            }
        });
        membershipState.setTargetEpoch(membershipState.epoch(), effects.timestampMs(nowMs));
        group.log().put(records.targetEpoch(membershipState.epoch(), membershipState.assignedAtMs()));
    }

    /// Moves a member one step toward its target. Revocations are due within its rebalance timeout.
    ///
    /// @param target the member's target assignment, or a subset of it
    public void reconcile(Member<D, U> member, Set<U> target, ReportedAssignment<U> claim, long nowMs) {
        var next = member.progress.toward(membershipState.targetEpoch(), target, membershipState::isFree, claim);
        if (!next.equals(member.progress)) {
            member.isUnconfirmed |=
                    next.epoch() == member.progress.epoch() && !next.assigned().equals(member.progress.assigned());
            setProgress(member, next);
            excuse(member);
            if (next.state() == CurrentAssignment.State.UNREVOKED) {
                demand(member, nowMs);
            }
        }
    }

    /// Assigns a member its target at once, for groups in which several members may hold the same unit.
    public void grant(Member<D, U> member, Set<U> target, int claimedEpoch) {
        var next = member.progress.toward(
                membershipState.targetEpoch(), target, _ -> true, new ReportedAssignment<U>(claimedEpoch, Set.of()));
        if (!next.equals(member.progress)) {
            setProgress(member, next);
        }
    }

    private void setTarget(String memberId, @Nullable SortedSet<U> target) {
        membershipState.setTarget(memberId, target);
        group.log().put(records.target(memberId, target));
    }

    private void setProgress(Member<D, U> member, CurrentAssignment<U> progress) {
        membershipState.setProgress(member, progress);
        member.position = group.log().put(records.progress(member.id(), progress));
    }

    // ---- deadlines: one timer per member, for the earlier of the session and rebalance deadlines

    public void extendSession(Member<D, U> member, int timeoutMs, long nowMs) {
        member.sessionEndMs = nowMs + timeoutMs;
        schedule(member);
    }

    /// Starts the member's rebalance timeout, which heartbeats do not extend. An earlier deadline is kept.
    public void demand(Member<D, U> member, long nowMs) {
        member.dueMs = Math.min(member.dueMs, nowMs + member.details.rebalanceTimeoutMs());
        schedule(member);
    }

    /// Cancels the member's rebalance timeout.
    public void excuse(Member<D, U> member) {
        member.dueMs = Member.NEVER;
        schedule(member);
    }

    private void schedule(Member<D, U> member) {
        var atMs = Math.min(member.sessionEndMs, member.dueMs);
        if (atMs != Member.NEVER) {
            effects.schedule(session(member), atMs);
        }
    }

    private Deadline session(Member<D, U> member) {
        return Deadline.session(group.id(), member.id());
    }

    // ---- responses

    /// Returns the member's heartbeat interval. It is short while the member waits, to speed up reconciliation.
    public int pace(Member<D, U> member, boolean isWaiting, int intervalMs, long nowMs) {
        if (!isWaiting) {
            member.waitingSinceMs = Member.NEVER;
            return intervalMs;
        }
        member.waitingSinceMs = Math.min(member.waitingSinceMs, nowMs);
        var shortestMs = Math.max(SHORTEST_INTERVAL_MS, membershipState.size() / HEARTBEATS_PER_MS);
        return (int) Math.min(intervalMs, Math.max(shortestMs, (nowMs - member.waitingSinceMs) / WAITED_PER_INTERVAL));
    }

    /// Whether the member may have missed an assignment change within its epoch. librdkafka does not signal a lost
    /// response, so such an assignment is resent until the member reports it as owned.
    public boolean mayHaveMissedAssignment(Member<D, U> member, ReportedAssignment<U> claim) {
        member.isUnconfirmed =
                member.isUnconfirmed && !member.progress.assigned().keySet().equals(claim.owned());
        return member.isUnconfirmed;
    }

    /// Calls `answer` when the member's own records are written, without waiting for later ones of other members.
    public void whenWritten(Member<D, U> member, long nowMs, Completion answer) {
        group.log().after(member.position, nowMs, answer);
    }

    /// Returns the group state as tools display it.
    public String state() {
        if (membershipState.size() == 0) {
            return "Empty";
        }
        if (membershipState.needsTarget()) {
            return "Assigning";
        }
        return membershipState.members().stream()
                        .allMatch(member -> member.progress.hasReached(membershipState.targetEpoch()))
                ? "Stable"
                : "Reconciling";
    }

    // ---- all records

    /// Writes the whole membership state, for a group that is not in the log yet.
    public void writeAll() {
        membershipState.members().forEach(member -> group.log().put(records.details(member.id(), member.details)));
        group.log().put(records.groupEpoch(membershipState.epoch(), membershipState.metadataHash()));
        membershipState.targets().forEach((memberId, target) -> group.log().put(records.target(memberId, target)));
        group.log().put(records.targetEpoch(membershipState.targetEpoch(), membershipState.assignedAtMs()));
        membershipState.members().forEach(member -> setProgress(member, member.progress));
    }

    /// Called after replay. The tail of a new leader's log may not be replicated yet, so responses to members wait
    /// until one more record is.
    public void onLoaded() {
        for (var memberId : List.copyOf(membershipState.targets().keySet())) {
            if (membershipState.member(memberId).isEmpty()) {
                setTarget(memberId, null);
            }
        }
        if (membershipState.size() > 0) {
            var position = group.log().put(records.groupEpoch(membershipState.epoch(), membershipState.metadataHash()));
            membershipState.members().forEach(member -> member.position = position);
        }
    }

    /// Starts the deadlines of members that were loaded from the log or migrated from another group type.
    public void startDeadlines(ToIntFunction<D> sessionTimeoutMs, long nowMs) {
        for (var member : membershipState.members()) {
            extendSession(member, sessionTimeoutMs.applyAsInt(member.details), nowMs);
            if (!member.progress.revoking().isEmpty()) {
                demand(member, nowMs);
            }
        }
    }

    /// Returns the tombstones of all members.
    public List<CoordinatorRecord> tombstones() {
        var tombstones = new ArrayList<CoordinatorRecord>();
        for (var member : membershipState.members()) {
            tombstones.add(records.progress(member.id(), null));
            tombstones.add(records.target(member.id(), null));
            tombstones.add(records.details(member.id(), null));
        }
        return tombstones;
    }
}
