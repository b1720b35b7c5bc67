package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.assignor.Assignor;
import io.highwater.broker.core.group.membership.CurrentAssignment;
import io.highwater.broker.core.group.membership.HeartbeatError;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Validates the fields of a ConsumerGroupHeartbeat, independently of the group. The error messages are Apache Kafka's.
final class HeartbeatValidator {
    /// The first ConsumerGroupHeartbeat version in which the client generates its member id (KIP-1082).
    private static final short CLIENT_MAKES_ID = 1;

    private HeartbeatValidator() {}

    static Optional<HeartbeatError> check(
            ConsumerGroupHeartbeatRequest request, short version, ConsumerSettings settings) {
        return flawOfNames(request, version)
                .or(() -> flawOfEpoch(request))
                .map(flaw -> new HeartbeatError(ErrorCode.INVALID_REQUEST, flaw))
                .or(() -> checkAssignor(request.serverAssignor(), settings));
    }

    private static Optional<String> flawOfNames(ConsumerGroupHeartbeatRequest request, short version) {
        var needsId = version >= CLIENT_MAKES_ID
                || request.memberEpoch() > 0
                || request.memberEpoch() == CurrentAssignment.LEAVE;
        return blank("MemberId", needsId ? request.memberId() : null)
                .or(() -> blank("GroupId", request.groupId()))
                .or(() -> blank("InstanceId", request.instanceId()))
                .or(() -> blank("RackId", request.rackId()));
    }

    private static Optional<String> blank(String field, @Nullable String value) {
        return value != null && value.isBlank() ? Optional.of(field + " can't be empty.") : Optional.empty();
    }

    private static Optional<String> flawOfEpoch(ConsumerGroupHeartbeatRequest request) {
        if (request.memberEpoch() == CurrentAssignment.AWAY && request.instanceId() == null) {
            return Optional.of("InstanceId can't be null.");
        }
        if (request.memberEpoch() < CurrentAssignment.AWAY) {
            return Optional.of("MemberEpoch is invalid.");
        }
        return request.memberEpoch() == CurrentAssignment.JOIN ? flawOfJoin(request) : Optional.empty();
    }

    private static Optional<String> flawOfJoin(ConsumerGroupHeartbeatRequest request) {
        var owned = request.topicPartitions();
        if (request.rebalanceTimeoutMs() == -1) {
            return Optional.of("RebalanceTimeoutMs must be provided in first request.");
        }
        if (owned == null || !owned.isEmpty()) {
            return Optional.of("TopicPartitions must be empty when (re-)joining.");
        }
        return request.subscribedTopicNames() == null && request.subscribedTopicRegex() == null
                ? Optional.of("Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.")
                : Optional.empty();
    }

    private static Optional<HeartbeatError> checkAssignor(@Nullable String wanted, ConsumerSettings settings) {
        if (wanted == null) {
            return Optional.empty();
        }
        var offered = settings.assignors().stream().map(Assignor::label).toList();
        return offered.contains(wanted)
                ? Optional.empty()
                : HeartbeatError.of(
                        ErrorCode.UNSUPPORTED_ASSIGNOR,
                        "ServerAssignor %s is not supported. Supported assignors: %s."
                                .formatted(wanted, String.join(", ", offered)));
    }
}
