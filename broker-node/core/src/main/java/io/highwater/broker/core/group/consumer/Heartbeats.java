package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.membership.CurrentAssignment;
import io.highwater.broker.core.group.membership.HeartbeatError;
import io.highwater.broker.core.group.membership.Member;
import io.highwater.broker.core.group.membership.ReportedAssignment;
import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.core.group.state.Completion;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Handles ConsumerGroupHeartbeat, with which a member joins the group, renews its session and leaves.
final class Heartbeats {

    private final ConsumerGroupContext around;
    private final Migration migration;

    Heartbeats(ConsumerGroupContext around, Migration migration) {
        this.around = around;
        this.migration = migration;
    }

    void on(ConsumerGroupHeartbeatRequest request, Caller caller, long nowMs) {
        HeartbeatValidator.check(request, caller.version(), around.settingsOf(request.groupId()))
                .or(() -> checkGroup(request))
                .or(() -> request.memberEpoch() == CurrentAssignment.JOIN
                        ? join(request, caller, nowMs)
                        : ofMember(request, caller, nowMs))
                .ifPresent(refusal -> around.effects()
                        .reply(caller.token(), refused(refusal.error()).errorMessage(refusal.message())));
    }

    private Optional<HeartbeatError> checkGroup(ConsumerGroupHeartbeatRequest request) {
        var group = around.groups().find(request.groupId());
        if (group.isPresent() && group.get().kind().isDead()) {
            return HeartbeatError.of(ErrorCode.COORDINATOR_NOT_AVAILABLE, "The group is being deleted.");
        }
        if (request.memberEpoch() == CurrentAssignment.JOIN) {
            return Optional.empty();
        }
        if (group.isEmpty()) {
            return HeartbeatError.of(
                    ErrorCode.GROUP_ID_NOT_FOUND, "Consumer group %s not found.".formatted(request.groupId()));
        }
        return group.get().kind() instanceof ConsumerGroup
                ? Optional.empty()
                : HeartbeatError.of(
                        ErrorCode.GROUP_ID_NOT_FOUND, "Group %s is not a consumer group.".formatted(request.groupId()));
    }

    // ---- joining

    private Optional<HeartbeatError> join(ConsumerGroupHeartbeatRequest request, Caller caller, long nowMs) {
        var group = around.groups().findOrCreate(request.groupId(), nowMs);
        group.adopt(caller.user());
        var consumers = group.as(ConsumerGroup.class).orElseGet(() -> new ConsumerGroup(group, around));
        var memberId = request.memberId().isEmpty() ? around.newMemberId() : request.memberId();
        var refusal = (consumers.isInForce() ? Optional.<HeartbeatError>empty() : migration.draftUpgrade(consumers))
                .or(() -> checkReleased(consumers, memberId, request.instanceId()))
                .or(() -> stay(consumers, memberId, request, claim(request), caller, nowMs));
        around.groups().removeIfUnused(group);
        return refusal;
    }

    /// Rejects a new member whose instance id is still in use, unlike the classic protocol. A classic-protocol
    /// holder cannot signal that it has left, so it is replaced.
    private static Optional<HeartbeatError> checkReleased(
            ConsumerGroup group, String memberId, @Nullable String instanceId) {
        return group.membershipState()
                .staticMember(instanceId)
                .filter(holder -> !holder.id().equals(memberId)
                        && holder.progress().epoch() != CurrentAssignment.AWAY
                        && !holder.details().isClassic())
                .map(holder -> new HeartbeatError(
                        ErrorCode.UNRELEASED_INSTANCE_ID,
                        "Static member %s with instance id %s cannot join the group because the instance id is owned by %s member."
                                .formatted(memberId, instanceId, holder.id())));
    }

    // ---- heartbeats of existing members

    private Optional<HeartbeatError> ofMember(ConsumerGroupHeartbeatRequest request, Caller caller, long nowMs) {
        var group = around.groups().find(request.groupId(), ConsumerGroup.class).orElseThrow();
        return group.membership()
                .checkIdentity(request.memberId(), request.instanceId())
                .or(() -> {
                    var member =
                            group.membershipState().member(request.memberId()).orElseThrow();
                    if (request.memberEpoch() < CurrentAssignment.JOIN) {
                        leave(group, member, request.memberEpoch(), caller, nowMs);
                        return Optional.empty();
                    }
                    var claim = claim(request);
                    return group.membership()
                            .checkEpoch(member, claim)
                            .or(() -> stay(group, member.id(), request, claim, caller, nowMs));
                });
    }

    private Optional<HeartbeatError> stay(
            ConsumerGroup group,
            String memberId,
            ConsumerGroupHeartbeatRequest request,
            ReportedAssignment<Partition> claim,
            Caller caller,
            long nowMs) {
        var known = group.find(memberId, request.instanceId());
        // A join replaces all metadata: the member may have subscribed to a regex before it rejoined.
        var details = known.filter(_ -> claim.epoch() != CurrentAssignment.JOIN)
                .map(Member::details)
                .orElse(ConsumerMemberMetadata.BLANK)
                .updated(request, caller);
        var refusal = group.checkRoom(memberId, details);
        if (refusal.isPresent()) {
            return refusal;
        }
        if (!group.isInForce()) {
            migration.upgrade(group, nowMs);
        }
        var before = known.map(Member::progress).orElseGet(CurrentAssignment::none);
        var member = group.advance(memberId, details, claim, nowMs);
        if (group.isSettled(member)
                && group.planner().starves(member)
                && group.subscriptions().isResolved(details.regex())) {
            group.remove(List.of(member), nowMs);
            migration.downgradeIfAllAreClassic(group, nowMs);
            return Optional.of(HeartbeatError.NO_MEMORY);
        }
        var isUnconfirmed = group.membership().mayHaveMissedAssignment(member, claim);
        var response =
                answer(group, member, isUnconfirmed || needsAssignment(request, before, member.progress()), nowMs);
        group.membership().whenWritten(member, nowMs, reply(caller, response));
        return Optional.empty();
    }

    /// Whether the response must carry the assignment. A client that may have lost a response resends all fields.
    private static boolean needsAssignment(
            ConsumerGroupHeartbeatRequest request,
            CurrentAssignment<Partition> before,
            CurrentAssignment<Partition> after) {
        var isFull = request.rebalanceTimeoutMs() != -1
                && (request.subscribedTopicNames() != null || request.subscribedTopicRegex() != null)
                && request.topicPartitions() != null;
        return isFull
                || request.memberEpoch() != before.epoch()
                || (!before.equals(after) && !before.assigned().equals(after.assigned()));
    }

    private static ConsumerGroupHeartbeatResponse answer(
            ConsumerGroup group, Member<ConsumerMemberMetadata, Partition> member, boolean withAssignment, long nowMs) {
        var isWaiting = !group.isSettled(member)
                || group.planner().needsResolving(member.details().regex(), nowMs);
        var regularMs = group.settings().heartbeatIntervalMs();
        var response = new ConsumerGroupHeartbeatResponse()
                .memberId(member.id())
                .memberEpoch(member.progress().epoch())
                .heartbeatIntervalMs(group.membership().pace(member, isWaiting, regularMs, nowMs));
        if (withAssignment) {
            response.assignment(new ConsumerGroupHeartbeatResponse.Assignment()
                    .topicPartitions(Partition.byTopic(
                            member.progress().assigned().keySet(),
                            (id, indexes) -> new ConsumerGroupHeartbeatResponse.TopicPartitions()
                                    .topicId(id)
                                    .partitions(indexes))));
        }
        return response;
    }

    private void leave(
            ConsumerGroup group,
            Member<ConsumerMemberMetadata, Partition> member,
            int epoch,
            Caller caller,
            long nowMs) {
        if (epoch == CurrentAssignment.AWAY) {
            group.membership().suspend(member);
        } else {
            group.remove(List.of(member), nowMs);
            migration.downgradeIfAllAreClassic(group, nowMs);
        }
        group.group()
                .log()
                .afterAll(
                        nowMs,
                        reply(
                                caller,
                                new ConsumerGroupHeartbeatResponse()
                                        .memberId(member.id())
                                        .memberEpoch(epoch)));
    }

    private static ReportedAssignment<Partition> claim(ConsumerGroupHeartbeatRequest request) {
        var owned = request.topicPartitions();
        return new ReportedAssignment<>(
                request.memberEpoch(),
                owned == null ? null : Partition.of(owned, topic -> topic.topicId(), topic -> topic.partitions()));
    }

    private Completion reply(Caller caller, ConsumerGroupHeartbeatResponse response) {
        return (error, _) ->
                around.effects().reply(caller.token(), error == ErrorCode.NONE ? response : refused(error));
    }

    private static ConsumerGroupHeartbeatResponse refused(ErrorCode error) {
        return new ConsumerGroupHeartbeatResponse().errorCode(error.code());
    }
}
