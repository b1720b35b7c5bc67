package io.highwater.broker.server.api.share;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.ResourceType.GROUP;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ShareGroupDescribeRequest;
import io.highwater.broker.protocol.message.ShareGroupDescribeResponse;
import io.highwater.broker.protocol.message.ShareGroupDescribeResponse.DescribedGroup;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Entries;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles ShareGroupDescribe: returns epochs, members and assignments.
record ShareGroupDescribeHandler(GroupCoordinatorService groups)
        implements Handler<ShareGroupDescribeRequest, ShareGroupDescribeResponse> {
    private static final Api<ShareGroupDescribeRequest, ShareGroupDescribeResponse> API =
            Api.of(ApiKey.SHARE_GROUP_DESCRIBE, 1, 1, ShareGroupDescribeRequest::read);

    @Override
    public Api<ShareGroupDescribeRequest, ShareGroupDescribeResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<ShareGroupDescribeResponse> handle(Call call, ShareGroupDescribeRequest request) {
        return ScatterGather.gather(
                        call.shard(),
                        Entries.once(request.groupIds(), id -> id),
                        _ -> call.shard(),
                        groupId -> describe(call, groupId)
                                .thenApply(group -> visible(call, group, request.includeAuthorizedOperations())))
                .thenApply(new ShareGroupDescribeResponse()::groups);
    }

    private CompletionStage<DescribedGroup> describe(Call call, String groupId) {
        if (!call.may(DESCRIBE, GROUP, groupId)) {
            return CompletableFuture.completedFuture(refusal(call, groupId, ErrorCode.GROUP_AUTHORIZATION_FAILED));
        }
        if (groupId.isEmpty()) {
            return CompletableFuture.completedFuture(refusal(call, groupId, ErrorCode.INVALID_GROUP_ID));
        }
        return ShareApis.read(
                groups,
                groupId,
                coordinator -> coordinator.describeShareGroup(groupId),
                error -> refusal(call, groupId, error));
    }

    /// Returns an error instead of the group unless the client may describe all its assigned topics.
    private static DescribedGroup visible(Call call, DescribedGroup group, boolean withOperations) {
        if (!group.members().stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .allMatch(topic -> call.may(DESCRIBE, TOPIC, topic.topicName()))) {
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
