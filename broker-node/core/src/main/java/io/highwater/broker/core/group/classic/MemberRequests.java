package io.highwater.broker.core.group.classic;

import io.highwater.broker.core.group.classic.ClassicGroupState.CompletingRebalance;
import io.highwater.broker.core.group.classic.ClassicGroupState.Dead;
import io.highwater.broker.core.group.classic.ClassicGroupState.Empty;
import io.highwater.broker.core.group.classic.ClassicGroupState.PreparingRebalance;
import io.highwater.broker.core.group.classic.ClassicGroupState.Stable;
import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.core.group.state.Effects;
import io.highwater.broker.core.group.state.Groups;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.HeartbeatRequest;
import io.highwater.broker.protocol.message.HeartbeatResponse;
import io.highwater.broker.protocol.message.LeaveGroupRequest;
import io.highwater.broker.protocol.message.LeaveGroupRequest.MemberIdentity;
import io.highwater.broker.protocol.message.LeaveGroupResponse.MemberResponse;
import java.util.ArrayList;
import java.util.List;

/// Handles Heartbeat, LeaveGroup and session timeouts of classic group members.
final class MemberRequests {
    private final Groups groups;
    private final Rebalance rebalance;
    private final Effects effects;

    MemberRequests(Groups groups, Rebalance rebalance, Effects effects) {
        this.groups = groups;
        this.rebalance = rebalance;
        this.effects = effects;
    }

    // ---- Heartbeat

    void onHeartbeat(HeartbeatRequest request, Caller caller, long nowMs) {
        var error = heartbeat(request, nowMs);
        effects.reply(caller.token(), new HeartbeatResponse().errorCode(error.code()));
    }

    private ErrorCode heartbeat(HeartbeatRequest request, long nowMs) {
        if (request.groupId().isEmpty()) {
            return ErrorCode.INVALID_GROUP_ID;
        }
        var group = groups.find(request.groupId(), ClassicGroup.class);
        return group.isEmpty() ? ErrorCode.UNKNOWN_MEMBER_ID : heartbeat(group.get(), request, nowMs);
    }

    private ErrorCode heartbeat(ClassicGroup group, HeartbeatRequest request, long nowMs) {
        if (group.isDead()) {
            return ErrorCode.COORDINATOR_NOT_AVAILABLE;
        }
        var error = group.check(request.memberId(), request.groupInstanceId());
        if (error != ErrorCode.NONE) {
            return error;
        }
        if (request.generationId() != group.generation()) {
            return ErrorCode.ILLEGAL_GENERATION;
        }
        group.member(request.memberId()).ifPresent(member -> group.extendSession(member, nowMs));
        return switch (group.state()) {
            case PreparingRebalance _ -> ErrorCode.REBALANCE_IN_PROGRESS;
            case CompletingRebalance _, Stable _ -> ErrorCode.NONE;
            case Empty _, Dead _ -> ErrorCode.UNKNOWN_MEMBER_ID;
        };
    }

    // ---- LeaveGroup

    void onLeaveGroup(LeaveGroupRequest request, Caller caller, long nowMs) {
        if (request.groupId().isEmpty()) {
            answerLeave(List.of(), ErrorCode.INVALID_GROUP_ID, caller);
            return;
        }
        var leaving = LeaveReplies.leaving(request, caller.version());
        var found = groups.find(request.groupId(), ClassicGroup.class);
        if (found.isEmpty()) {
            answerLeave(leaving.stream().map(MemberRequests::unknown).toList(), ErrorCode.NONE, caller);
        } else if (found.get().isDead()) {
            answerLeave(List.of(), ErrorCode.COORDINATOR_NOT_AVAILABLE, caller);
        } else {
            leave(found.get(), leaving, caller, nowMs);
        }
    }

    private void leave(ClassicGroup group, List<MemberIdentity> leaving, Caller caller, long nowMs) {
        var results = new ArrayList<MemberResponse>();
        for (var identity : leaving) {
            results.add(leave(group, identity));
        }
        var anybodyLeft = results.stream().anyMatch(result -> result.errorCode() == ErrorCode.NONE.code());
        var wasAtWork = anybodyLeft && !group.isEmpty();
        if (wasAtWork) {
            rebalance.startOrAdvance(group, nowMs);
        }
        if (!wasAtWork || !group.isEmpty()) {
            answerLeave(results, ErrorCode.NONE, caller);
        } else {
            group.log().afterAll(nowMs, (error, _) -> answerLeave(results, error, caller));
        }
        groups.removeIfUnused(group.group());
    }

    private MemberResponse leave(ClassicGroup group, MemberIdentity identity) {
        if (identity.memberId().isEmpty()) {
            var member = group.staticMember(identity.groupInstanceId()).flatMap(group::member);
            member.ifPresent(found -> rebalance.remove(group, found));
            return member.isPresent() ? LeaveReplies.result(identity, ErrorCode.NONE) : unknown(identity);
        }
        if (group.isPending(identity.memberId())) {
            rebalance.forget(group, identity.memberId());
            return LeaveReplies.result(identity, ErrorCode.NONE);
        }
        var error = group.check(identity.memberId(), identity.groupInstanceId());
        if (error == ErrorCode.NONE) {
            group.member(identity.memberId()).ifPresent(member -> rebalance.remove(group, member));
        }
        return LeaveReplies.result(identity, error);
    }

    private static MemberResponse unknown(MemberIdentity identity) {
        return LeaveReplies.result(identity, ErrorCode.UNKNOWN_MEMBER_ID);
    }

    private void answerLeave(List<MemberResponse> results, ErrorCode error, Caller caller) {
        effects.reply(caller.token(), LeaveReplies.answer(results, error, caller.version()));
    }

    // ---- session timeouts

    void onSessionTimeout(ClassicGroup group, String memberId, long nowMs) {
        if (group.isPending(memberId)) {
            rebalance.forget(group, memberId);
            rebalance.advance(group, nowMs);
            groups.removeIfUnused(group.group());
            return;
        }
        var member = group.member(memberId);
        if (member.isPresent() && !member.get().isExcusedFromHeartbeat()) {
            rebalance.remove(group, member.get());
            rebalance.startOrAdvance(group, nowMs);
        }
    }
}
