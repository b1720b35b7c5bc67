package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.membership.CurrentAssignment;
import io.highwater.broker.core.group.membership.HeartbeatError;
import io.highwater.broker.core.group.membership.Member;
import io.highwater.broker.core.group.membership.ReportedAssignment;
import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.core.group.state.Completion;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.highwater.broker.protocol.message.ShareGroupHeartbeatResponse;
import java.util.Optional;
import java.util.Set;

/// Handles ShareGroupHeartbeat (join, session renewal and leave). The error messages are Apache Kafka's.
record Heartbeats(ShareGroupContext around) {
    void on(ShareGroupHeartbeatRequest request, Caller caller, long nowMs) {
        flaw(request)
                .map(flaw -> new HeartbeatError(ErrorCode.INVALID_REQUEST, flaw))
                .or(() -> request.memberEpoch() == CurrentAssignment.JOIN
                        ? around.withGroupOrNew(
                                request.groupId(), caller, nowMs, group -> stay(group, request, caller, nowMs))
                        : around.withGroup(request.groupId(), group -> ofMember(group, request, caller, nowMs)))
                .ifPresent(refusal -> around.effects()
                        .reply(caller.token(), refused(refusal.error()).errorMessage(refusal.message())));
    }

    private static Optional<String> flaw(ShareGroupHeartbeatRequest request) {
        var topics = request.subscribedTopicNames();
        var rackId = request.rackId();
        if (request.memberId().isBlank()) {
            return Optional.of("MemberId can't be empty.");
        }
        if (request.groupId().isBlank()) {
            return Optional.of("GroupId can't be empty.");
        }
        if (rackId != null && rackId.isBlank()) {
            return Optional.of("RackId can't be empty.");
        }
        if (request.memberEpoch() == CurrentAssignment.JOIN && (topics == null || topics.isEmpty())) {
            return Optional.of("SubscribedTopicNames must be set in first request.");
        }
        return request.memberEpoch() < CurrentAssignment.LEAVE
                ? Optional.of("MemberEpoch is invalid.")
                : Optional.empty();
    }

    private Optional<HeartbeatError> ofMember(
            ShareGroup group, ShareGroupHeartbeatRequest request, Caller caller, long nowMs) {
        return group.membership().checkIdentity(request.memberId(), null).or(() -> {
            if (request.memberEpoch() == CurrentAssignment.LEAVE) {
                group.remove(request.memberId(), nowMs);
                var response = new ShareGroupHeartbeatResponse()
                        .memberId(request.memberId())
                        .memberEpoch(CurrentAssignment.LEAVE);
                group.group().log().afterAll(nowMs, reply(caller, response));
                return Optional.empty();
            }
            var member = group.membershipState().member(request.memberId()).orElseThrow();
            return group.membership()
                    .checkEpoch(member, new ReportedAssignment<>(request.memberEpoch(), Set.of()))
                    .or(() -> stay(group, request, caller, nowMs));
        });
    }

    private Optional<HeartbeatError> stay(
            ShareGroup group, ShareGroupHeartbeatRequest request, Caller caller, long nowMs) {
        var before = group.membershipState()
                .member(request.memberId())
                .map(Member::details)
                .orElse(Subscription.BLANK);
        var details = before.updated(request, caller);
        var refusal = details.equals(before)
                ? Optional.<HeartbeatError>empty()
                : checkRoom(group, request.memberId(), details);
        if (refusal.isEmpty()) {
            var member = group.membership().put(request.memberId(), details);
            if (!details.topics().equals(before.topics())) {
                group.planner().raiseEpoch();
            }
            var response = advance(group, member, request, nowMs);
            group.membership().whenWritten(member, nowMs, reply(caller, response));
        }
        return refusal;
    }

    private Optional<HeartbeatError> checkRoom(ShareGroup group, String memberId, Subscription details) {
        var maxSize = group.settings().maxSize();
        if (group.membershipState().member(memberId).isEmpty()
                && group.membershipState().size() >= maxSize) {
            return HeartbeatError.of(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "The share group has reached its maximum capacity of %s members.".formatted(maxSize));
        }
        if (group.isEmpty() && group.register().isBusy()) {
            return HeartbeatError.of(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "The group's offsets are being changed.");
        }
        if (group.group().log().isFailing()) {
            group.group().log().retry();
            return HeartbeatError.of(ErrorCode.COORDINATOR_NOT_AVAILABLE, "The coordinator cannot write to its log.");
        }
        var growth = group.membershipState().bytes(memberId, details)
                + group.planner().growth(details.topics());
        return around.groups().mayGrow(group.group(), growth)
                ? Optional.empty()
                : Optional.of(HeartbeatError.NO_MEMORY);
    }

    private static ShareGroupHeartbeatResponse advance(
            ShareGroup group, Member<Subscription, Partition> member, ShareGroupHeartbeatRequest request, long nowMs) {
        var settings = group.settings();
        var before = member.progress();
        group.planner().plan(settings.assignmentIntervalMs(), nowMs);
        if (group.membershipState().needsTarget()
                || !before.hasReached(group.membershipState().targetEpoch())) {
            group.membership().grant(member, group.planner().targetOf(member), request.memberEpoch());
        }
        group.membership().extendSession(member, settings.sessionTimeoutMs(), nowMs);

        var assigned = member.progress().assigned().keySet();
        var isWaiting =
                group.membershipState().needsTarget() || group.register().isBusy();
        var response = new ShareGroupHeartbeatResponse()
                .memberId(member.id())
                .memberEpoch(member.progress().epoch())
                .heartbeatIntervalMs(group.membership().pace(member, isWaiting, settings.heartbeatIntervalMs(), nowMs));
        var mayHaveLostAnswer = request.subscribedTopicNames() != null || request.memberEpoch() != before.epoch();
        if (mayHaveLostAnswer || !assigned.equals(before.assigned().keySet())) {
            response.assignment(new ShareGroupHeartbeatResponse.Assignment()
                    .topicPartitions(Partition.byTopic(
                            assigned,
                            (id, indexes) -> new ShareGroupHeartbeatResponse.TopicPartitions()
                                    .topicId(id)
                                    .partitions(indexes))));
        }
        return response;
    }

    private Completion reply(Caller caller, ShareGroupHeartbeatResponse response) {
        return (error, _) ->
                around.effects().reply(caller.token(), error == ErrorCode.NONE ? response : refused(error));
    }

    private static ShareGroupHeartbeatResponse refused(ErrorCode error) {
        return new ShareGroupHeartbeatResponse().errorCode(error.code());
    }
}
