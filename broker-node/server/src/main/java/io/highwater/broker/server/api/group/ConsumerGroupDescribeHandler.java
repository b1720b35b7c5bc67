package io.highwater.broker.server.api.group;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.ResourceType.GROUP;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ConsumerGroupDescribeRequest;
import io.highwater.broker.protocol.message.ConsumerGroupDescribeResponse;
import io.highwater.broker.protocol.message.ConsumerGroupDescribeResponse.DescribedGroup;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Entries;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/// Handles ConsumerGroupDescribe: returns epochs, members, and their current and target assignments.
public final class ConsumerGroupDescribeHandler
        implements Handler<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse> {
    private static final Api<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse> API =
            Api.of(ApiKey.CONSUMER_GROUP_DESCRIBE, 0, 1, ConsumerGroupDescribeRequest::read);

    private final GroupCoordinatorService groups;

    public ConsumerGroupDescribeHandler(GroupCoordinatorService groups) {
        this.groups = groups;
    }

    @Override
    public Api<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<ConsumerGroupDescribeResponse> handle(Call call, ConsumerGroupDescribeRequest request) {
        return ScatterGather.gather(
                        call.shard(),
                        Entries.once(request.groupIds(), id -> id),
                        _ -> call.shard(),
                        groupId -> describe(call, groupId))
                .thenApply(described -> new ConsumerGroupDescribeResponse()
                        .groups(described.stream()
                                .map(group -> visible(call, group, request.includeAuthorizedOperations()))
                                .toList()));
    }

    private CompletionStage<DescribedGroup> describe(Call call, String groupId) {
        if (!call.may(DESCRIBE, GROUP, groupId)) {
            return CompletableFuture.completedFuture(refusal(call, groupId, ErrorCode.GROUP_AUTHORIZATION_FAILED));
        }
        if (groupId.isEmpty()) {
            return CompletableFuture.completedFuture(refusal(call, groupId, ErrorCode.INVALID_GROUP_ID));
        }
        // If the consumer protocol is disabled, admin clients fall back to DescribeGroups.
        return groups.read(
                groupId,
                coordinator -> groups.consumerGroups().obstacle().isPresent()
                        ? refusal(call, groupId, ErrorCode.UNSUPPORTED_VERSION)
                        : coordinator.describeConsumerGroup(groupId),
                error -> refusal(call, groupId, error));
    }

    /// Returns an error instead of the group unless the client may describe all its assigned topics.
    private static DescribedGroup visible(Call call, DescribedGroup group, boolean withOperations) {
        boolean hasHiddenTopics = group.members().stream()
                .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .map(ConsumerGroupDescribeResponse.TopicPartitions::topicName)
                .distinct()
                .anyMatch(topic -> !call.may(DESCRIBE, TOPIC, topic));
        if (hasHiddenTopics) {
            return refusal(call, group.groupId(), ErrorCode.TOPIC_AUTHORIZATION_FAILED)
                    .errorMessage("The group has described topic(s) that the client is not authorized to describe.");
        }
        return withOperations && group.errorCode() == ErrorCode.NONE.code()
                ? group.authorizedOperations(call.rights().bits(GROUP, group.groupId()))
                : group;
    }

    private static DescribedGroup refusal(Call call, String groupId, ErrorCode error) {
        return new DescribedGroup().groupId(groupId).errorCode(call.code(error));
    }
}
