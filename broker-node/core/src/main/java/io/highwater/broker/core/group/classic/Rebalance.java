package io.highwater.broker.core.group.classic;

import io.highwater.broker.core.group.classic.ClassicGroupState.AwaitingJoins;
import io.highwater.broker.core.group.classic.ClassicGroupState.CompletingRebalance;
import io.highwater.broker.core.group.classic.ClassicGroupState.Dead;
import io.highwater.broker.core.group.classic.ClassicGroupState.Empty;
import io.highwater.broker.core.group.classic.ClassicGroupState.GatheringMembers;
import io.highwater.broker.core.group.classic.ClassicGroupState.Stable;
import io.highwater.broker.core.group.state.Deadline;
import io.highwater.broker.core.group.state.Effects;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.JoinGroupResponse;
import io.highwater.broker.protocol.message.SyncGroupResponse;
import java.util.List;
import java.util.Map;

/// Drives the rebalance of a classic group.
///
/// Sections: starting; the join phase and its deadline; completing the join; the sync phase; sessions and removal.
final class Rebalance {
    private final ClassicSettings settings;
    private final Effects effects;

    Rebalance(ClassicSettings settings, Effects effects) {
        this.settings = settings;
        this.effects = effects;
    }

    // ---- starting

    /// Starts a rebalance, or checks whether the one in progress can complete.
    void startOrAdvance(ClassicGroup group, long nowMs) {
        if (group.state().canRebalance()) {
            start(group, nowMs);
        } else {
            advance(group, nowMs);
        }
    }

    void start(ClassicGroup group, long nowMs) {
        if (group.state() instanceof CompletingRebalance) {
            withdrawAssignments(group, ErrorCode.REBALANCE_IN_PROGRESS, nowMs);
        }
        endSyncPhase(group);
        if (group.isEmpty()) {
            gatherMembers(group, nowMs);
        } else {
            awaitJoins(group, nowMs);
        }
    }

    private void gatherMembers(ClassicGroup group, long nowMs) {
        var delayMs = settings.initialRebalanceDelayMs();
        var remainingMs = Math.max(group.rebalanceTimeoutMs() - delayMs, 0);
        group.become(new GatheringMembers(false, delayMs, remainingMs), nowMs);
        if (delayMs == 0) {
            completeJoin(group, nowMs);
        } else {
            effects.schedule(joinDeadline(group), nowMs + delayMs);
        }
    }

    private void awaitJoins(ClassicGroup group, long nowMs) {
        group.become(new AwaitingJoins(), nowMs);
        if (group.everybodyJoined()) {
            completeJoin(group, nowMs);
        } else {
            effects.schedule(joinDeadline(group), nowMs + group.rebalanceTimeoutMs());
        }
    }

    // ---- the join phase and its deadline

    /// Completes the join phase if all members have joined. A group's initial rebalance waits its full delay.
    void advance(ClassicGroup group, long nowMs) {
        if (group.state() instanceof AwaitingJoins && group.everybodyJoined()) {
            completeJoin(group, nowMs);
        }
    }

    /// Records that a new member has joined, which extends the initial rebalance delay.
    void memberCame(ClassicGroup group) {
        if (group.state() instanceof GatheringMembers gathering) {
            group.amend(new GatheringMembers(true, gathering.delayMs(), gathering.remainingMs()));
        }
    }

    void onJoinDeadline(ClassicGroup group, long nowMs) {
        switch (group.state()) {
            case GatheringMembers gathering -> gatherLongerOrComplete(group, gathering, nowMs);
            case AwaitingJoins _ -> completeJoin(group, nowMs);
            case Empty _, CompletingRebalance _, Stable _, Dead _ -> {}
        }
    }

    private void gatherLongerOrComplete(ClassicGroup group, GatheringMembers gathering, long nowMs) {
        if (!gathering.grew() || gathering.remainingMs() == 0) {
            completeJoin(group, nowMs);
            return;
        }
        var delayMs = Math.min(settings.initialRebalanceDelayMs(), gathering.remainingMs());
        var remainingMs = Math.max(gathering.remainingMs() - gathering.delayMs(), 0);
        group.amend(new GatheringMembers(false, delayMs, remainingMs));
        effects.schedule(joinDeadline(group), nowMs + delayMs);
    }

    // ---- completing the join

    /// Ends the join phase and removes the dynamic members that have not rejoined. Static members may be
    /// restarting, and stay until their sessions expire.
    private void completeJoin(ClassicGroup group, long nowMs) {
        effects.cancel(joinDeadline(group));
        for (var absent : group.absentDynamicMembers()) {
            remove(group, absent);
        }
        if (!group.electJoinedLeader() && group.hasMembers()) {
            effects.schedule(joinDeadline(group), nowMs + group.rebalanceTimeoutMs());
            return;
        }
        group.beginGeneration(nowMs);
        if (group.isEmpty()) {
            // If this append fails, the log still lists the last members; they time out after the next load.
            group.log().attempt(List.of(ClassicRecords.metadata(group, Map.of())), (_, _) -> {});
        } else {
            welcomeEverybody(group, nowMs);
        }
    }

    private void welcomeEverybody(ClassicGroup group, long nowMs) {
        for (var member : group.members()) {
            member.takeJoin()
                    .ifPresent(waiting ->
                            effects.reply(waiting.token(), JoinReplies.joined(group, member, waiting.version())));
            member.settle();
            group.extendSession(member, nowMs);
            group.addPendingSync(member.id());
        }
        effects.schedule(syncDeadline(group), nowMs + group.rebalanceTimeoutMs());
    }

    // ---- the sync phase

    /// Distributes the assignment to the members, after it has been written to the log.
    void settle(ClassicGroup group, Map<String, byte[]> assignments, long nowMs) {
        for (var member : group.members()) {
            member.assign(assignments.getOrDefault(member.id(), ClassicMember.NO_ASSIGNMENT));
        }
        group.become(new Stable(), nowMs);
        for (var member : group.members()) {
            answerSync(group, member, assignmentOf(group, member), nowMs);
        }
    }

    /// Clears this generation's assignments, and fails the pending SyncGroup requests.
    void withdrawAssignments(ClassicGroup group, ErrorCode error, long nowMs) {
        for (var member : group.members()) {
            member.assign(ClassicMember.NO_ASSIGNMENT);
            answerSync(group, member, syncRefusal(error), nowMs);
        }
    }

    SyncGroupResponse assignmentOf(ClassicGroup group, ClassicMember member) {
        return new SyncGroupResponse()
                .protocolType(group.protocolType().orElse(null))
                .protocolName(group.protocol().orElse(null))
                .assignment(member.assignment());
    }

    private void answerSync(ClassicGroup group, ClassicMember member, SyncGroupResponse response, long nowMs) {
        member.takeSync().ifPresent(waiting -> {
            effects.reply(waiting.token(), response);
            group.extendSession(member, nowMs);
        });
    }

    /// Records that the member has sent its SyncGroup request.
    void syncArrived(ClassicGroup group, ClassicMember member) {
        group.pendingSyncs().remove(member.id());
        if (group.pendingSyncs().isEmpty()) {
            effects.cancel(syncDeadline(group));
        }
    }

    /// Removes the members that joined but sent no SyncGroup request, because they delay the others.
    void onSyncDeadline(ClassicGroup group, long nowMs) {
        var inSyncPhase = group.state() instanceof CompletingRebalance || group.state() instanceof Stable;
        if (!inSyncPhase || group.pendingSyncs().isEmpty()) {
            return;
        }
        for (var memberId : List.copyOf(group.pendingSyncs())) {
            group.member(memberId).ifPresent(member -> remove(group, member));
        }
        start(group, nowMs);
    }

    void endSyncPhase(ClassicGroup group) {
        group.pendingSyncs().clear();
        effects.cancel(syncDeadline(group));
    }

    // ---- sessions and removal

    void startSession(ClassicGroup group, String memberId, long timeoutMs, long nowMs) {
        effects.schedule(session(group, memberId), nowMs + timeoutMs);
    }

    void endSession(ClassicGroup group, String memberId) {
        effects.cancel(session(group, memberId));
    }

    /// Removes a member and fails its pending requests. Does not start a rebalance.
    void remove(ClassicGroup group, ClassicMember member) {
        member.takeJoin().ifPresent(waiting -> effects.reply(waiting.token(), JoinReplies.removed(waiting.version())));
        member.takeSync()
                .ifPresent(waiting -> effects.reply(waiting.token(), syncRefusal(ErrorCode.UNKNOWN_MEMBER_ID)));
        forget(group, member.id());
    }

    /// Removes a member or a pending member, and cancels its session timer.
    void forget(ClassicGroup group, String memberId) {
        group.remove(memberId);
        endSession(group, memberId);
    }

    /// Fails the pending requests of a static member that has been replaced by one with a new member id.
    void fence(ClassicMember old) {
        old.takeJoin().ifPresent(waiting -> effects.reply(waiting.token(), fencedJoin(old, waiting)));
        old.takeSync().ifPresent(waiting -> effects.reply(waiting.token(), syncRefusal(ErrorCode.FENCED_INSTANCE_ID)));
    }

    private static JoinGroupResponse fencedJoin(ClassicMember old, PendingRequest waiting) {
        return JoinReplies.refusal(old.id(), ErrorCode.FENCED_INSTANCE_ID, waiting.version());
    }

    static SyncGroupResponse syncRefusal(ErrorCode error) {
        return new SyncGroupResponse().errorCode(error.code());
    }

    private static Deadline joinDeadline(ClassicGroup group) {
        return Deadline.join(group.id());
    }

    private static Deadline syncDeadline(ClassicGroup group) {
        return Deadline.sync(group.id());
    }

    private static Deadline session(ClassicGroup group, String memberId) {
        return Deadline.session(group.id(), memberId);
    }
}
