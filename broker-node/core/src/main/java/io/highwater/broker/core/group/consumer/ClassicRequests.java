package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.classic.ClassicGroup;
import io.highwater.broker.core.group.classic.ClassicMember;
import io.highwater.broker.core.group.classic.ClassicProtocol;
import io.highwater.broker.core.group.classic.JoinReplies;
import io.highwater.broker.core.group.classic.LeaveReplies;
import io.highwater.broker.core.group.membership.CurrentAssignment;
import io.highwater.broker.core.group.membership.HeartbeatError;
import io.highwater.broker.core.group.membership.Member;
import io.highwater.broker.core.group.membership.MembershipState;
import io.highwater.broker.core.group.membership.ReportedAssignment;
import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.HeartbeatRequest;
import io.highwater.broker.protocol.message.HeartbeatResponse;
import io.highwater.broker.protocol.message.JoinGroupRequest;
import io.highwater.broker.protocol.message.JoinGroupResponse;
import io.highwater.broker.protocol.message.LeaveGroupRequest;
import io.highwater.broker.protocol.message.LeaveGroupResponse;
import io.highwater.broker.protocol.message.SyncGroupRequest;
import io.highwater.broker.protocol.message.SyncGroupResponse;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Handles the requests of classic-protocol members of a consumer group. Each member rebalances on its own:
///
/// 1. Heartbeat returns `REBALANCE_IN_PROGRESS` when the member has a reconciliation step to take.
/// 2. JoinGroup reports the owned partitions and takes the step. The generation is the member epoch; no member leads.
/// 3. SyncGroup fetches the assignment.
///
/// Steps 2 and 3 are each due within the member's rebalance timeout.
public final class ClassicRequests {
    private final ConsumerGroupContext around;
    private final ClassicProtocol classic;
    private final Migration migration;
    private final EmbeddedProtocol embedded;

    ClassicRequests(ConsumerGroupContext around, ClassicProtocol classic, Migration migration) {
        this.around = around;
        this.classic = classic;
        this.migration = migration;
        this.embedded = new EmbeddedProtocol(around.topics());
    }

    // ---- JoinGroup

    /// Handles JoinGroup. An empty consumer group is converted to a classic group.
    public void onJoinGroup(ConsumerGroup group, JoinGroupRequest request, Caller caller, long nowMs) {
        var error = group.isDead() ? ErrorCode.COORDINATOR_NOT_AVAILABLE : classic.check(request);
        if (error == ErrorCode.NONE && !group.isEmpty()) {
            join(group, request, caller, nowMs);
        } else if (error == ErrorCode.NONE && request.memberId().isEmpty()) {
            group.group().convert(new ClassicGroup(group.group(), around.effects(), nowMs));
            classic.onJoinGroup(request, caller, nowMs);
        } else {
            refuse(request.memberId(), error == ErrorCode.NONE ? ErrorCode.UNKNOWN_MEMBER_ID : error, caller);
        }
    }

    private void join(ConsumerGroup group, JoinGroupRequest request, Caller caller, long nowMs) {
        var protocols =
                new ConsumerMemberMetadata.Classic(request.sessionTimeoutMs(), List.copyOf(request.protocols()));
        var subscription = EmbeddedProtocol.subscription(protocols).orElse(null);
        if (subscription == null || !supports(group, request, protocols)) {
            refuse(request.memberId(), ErrorCode.INCONSISTENT_GROUP_PROTOCOL, caller);
            return;
        }
        var instanceId = request.groupInstanceId();
        var isStranger = request.memberId().isEmpty();
        var memberId = isStranger ? around.newMemberId() : request.memberId();
        var details = ConsumerMemberMetadata.ofClassic(
                instanceId,
                caller.clientId(),
                caller.clientHost(),
                ClassicMember.rebalanceTimeoutMs(request, caller.version()),
                protocols,
                subscription);
        var refusal = (isStranger || instanceId == null
                        ? Optional.<HeartbeatError>empty()
                        : group.membership().checkIdentity(memberId, instanceId))
                .or(() -> group.checkRoom(memberId, details));
        if (refusal.isPresent()) {
            refuse(request.memberId(), refusal.get().error(), caller);
        } else if (JoinReplies.requiresMemberId(request, caller.version())) {
            refuse(memberId, ErrorCode.MEMBER_ID_REQUIRED, caller);
        } else {
            var epoch = group.membershipState()
                    .member(memberId)
                    .map(known -> known.progress().epoch())
                    .orElse(CurrentAssignment.JOIN);
            var member = group.advance(
                    memberId, details, new ReportedAssignment<>(epoch, embedded.owned(subscription)), nowMs);
            welcome(group, member, request, caller, nowMs);
        }
    }

    private static boolean supports(
            ConsumerGroup group, JoinGroupRequest request, ConsumerMemberMetadata.Classic protocols) {
        return group.settings().migration() != ConsumerSettings.MigrationPolicy.DISABLED
                && request.protocolType().equals(ClassicGroup.CONSUMER)
                && group.subscriptions().classicMembersShareAny(protocols.names());
    }

    private void welcome(
            ConsumerGroup group,
            Member<ConsumerMemberMetadata, Partition> member,
            JoinGroupRequest request,
            Caller caller,
            long nowMs) {
        group.membership().excuse(member);
        group.membership().demand(member, nowMs);
        var response = new JoinGroupResponse()
                .memberId(member.id())
                .generationId(member.progress().epoch())
                .protocolType(ClassicGroup.CONSUMER)
                .protocolName(request.protocols().getFirst().name());
        // This member may have replaced the last consumer-protocol member, or been the last to reach the target epoch.
        migration.downgradeIfAllAreClassic(group, nowMs);
        group.group()
                .log()
                .afterAll(
                        nowMs,
                        (error, _) -> around.effects()
                                .reply(
                                        caller.token(),
                                        error == ErrorCode.NONE
                                                ? response
                                                : JoinReplies.refusal(request.memberId(), error, caller.version())));
    }

    private void refuse(String memberId, ErrorCode error, Caller caller) {
        around.effects().reply(caller.token(), JoinReplies.refusal(memberId, error, caller.version()));
    }

    // ---- SyncGroup

    public void onSyncGroup(ConsumerGroup group, SyncGroupRequest request, Caller caller, long nowMs) {
        var error = check(group, request.memberId(), request.groupInstanceId(), request.generationId());
        if (error == ErrorCode.NONE) {
            error = sync(
                    group, group.membershipState().member(request.memberId()).orElseThrow(), request, caller, nowMs);
        }
        if (error != ErrorCode.NONE) {
            around.effects().reply(caller.token(), new SyncGroupResponse().errorCode(error.code()));
        }
    }

    private ErrorCode sync(
            ConsumerGroup group,
            Member<ConsumerMemberMetadata, Partition> member,
            SyncGroupRequest request,
            Caller caller,
            long nowMs) {
        var protocols = Objects.requireNonNull(member.details().classic());
        if ((request.protocolType() != null && !request.protocolType().equals(ClassicGroup.CONSUMER))
                || (request.protocolName() != null && protocols.names().noneMatch(request.protocolName()::equals))) {
            return ErrorCode.INCONSISTENT_GROUP_PROTOCOL;
        }
        var progress = member.progress();
        if (progress.epoch() < group.membershipState().targetEpoch()
                && progress.state() != CurrentAssignment.State.UNREVOKED) {
            group.membership().demand(member, nowMs);
            return ErrorCode.REBALANCE_IN_PROGRESS;
        }
        group.membership().excuse(member);
        group.membership().extendSession(member, protocols.sessionTimeoutMs(), nowMs);
        var response = new SyncGroupResponse()
                .protocolType(request.protocolType())
                .protocolName(request.protocolName())
                .assignment(embedded.write(protocols, progress));
        group.membership()
                .whenWritten(
                        member,
                        nowMs,
                        (error, _) -> around.effects()
                                .reply(
                                        caller.token(),
                                        error == ErrorCode.NONE
                                                ? response
                                                : new SyncGroupResponse().errorCode(error.code())));
        return ErrorCode.NONE;
    }

    // ---- Heartbeat

    public void onHeartbeat(ConsumerGroup group, HeartbeatRequest request, Caller caller, long nowMs) {
        var error = check(group, request.memberId(), request.groupInstanceId(), request.generationId());
        if (error == ErrorCode.NONE) {
            var member = group.membershipState().member(request.memberId()).orElseThrow();
            group.planner().plan(group.settings(), nowMs);
            group.membership()
                    .extendSession(
                            member,
                            Objects.requireNonNull(member.details().classic()).sessionTimeoutMs(),
                            nowMs);
            if (hasStepToTake(group.membershipState(), member)) {
                group.membership().demand(member, nowMs);
                error = ErrorCode.REBALANCE_IN_PROGRESS;
            }
        }
        around.effects().reply(caller.token(), new HeartbeatResponse().errorCode(error.code()));
    }

    private static boolean hasStepToTake(
            MembershipState<ConsumerMemberMetadata, Partition> membershipState,
            Member<ConsumerMemberMetadata, Partition> member) {
        var progress = member.progress();
        return progress.epoch() < membershipState.targetEpoch()
                || switch (progress.state()) {
                    case STABLE -> false;
                    case UNREVOKED -> true;
                    // Each rebalance interrupts the member, so wait until all its target partitions are free.
                    case UNRELEASED ->
                        membershipState.target(member.id()).stream()
                                .allMatch(partition -> progress.assigned().containsKey(partition)
                                        || membershipState.isFree(partition));
                };
    }

    private static ErrorCode check(ConsumerGroup group, String memberId, @Nullable String instanceId, int generation) {
        var refusal = group.membership().checkIdentity(memberId, instanceId);
        if (refusal.isPresent()) {
            return refusal.get().error();
        }
        var member = group.membershipState().member(memberId).orElseThrow();
        if (!member.details().isClassic()) {
            return ErrorCode.UNKNOWN_MEMBER_ID;
        }
        return generation == member.progress().epoch() ? ErrorCode.NONE : ErrorCode.ILLEGAL_GENERATION;
    }

    // ---- LeaveGroup

    /// Handles LeaveGroup, which administrators also use to remove members of either protocol.
    public void onLeaveGroup(ConsumerGroup group, LeaveGroupRequest request, Caller caller, long nowMs) {
        var results = new ArrayList<LeaveGroupResponse.MemberResponse>();
        var leaving = new LinkedHashSet<Member<ConsumerMemberMetadata, Partition>>();
        for (var identity : LeaveReplies.leaving(request, caller.version())) {
            var instanceId = identity.groupInstanceId();
            var memberId = identity.memberId().isEmpty()
                    ? group.membershipState()
                            .staticMember(instanceId)
                            .map(Member::id)
                            .orElse("")
                    : identity.memberId();
            var error = group.membership()
                    .checkIdentity(memberId, instanceId)
                    .map(HeartbeatError::error)
                    .orElse(ErrorCode.NONE);
            if (error == ErrorCode.NONE) {
                leaving.add(group.membershipState().member(memberId).orElseThrow());
            }
            results.add(LeaveReplies.result(identity, error));
        }
        if (!leaving.isEmpty()) {
            group.remove(leaving, nowMs);
            migration.downgradeIfAllAreClassic(group, nowMs);
        }
        group.group()
                .log()
                .afterAll(
                        nowMs,
                        (error, _) -> around.effects()
                                .reply(caller.token(), LeaveReplies.answer(results, error, caller.version())));
    }
}
