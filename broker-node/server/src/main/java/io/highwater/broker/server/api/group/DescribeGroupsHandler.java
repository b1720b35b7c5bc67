package io.highwater.broker.server.api.group;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.ResourceType.GROUP;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.DescribeGroupsRequest;
import io.highwater.broker.protocol.message.DescribeGroupsResponse;
import io.highwater.broker.protocol.message.DescribeGroupsResponse.DescribedGroup;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Entries;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles DescribeGroups: returns groups with their members and assignments.
public final class DescribeGroupsHandler implements Handler<DescribeGroupsRequest, DescribeGroupsResponse> {
    private static final Api<DescribeGroupsRequest, DescribeGroupsResponse> API =
            Api.of(ApiKey.DESCRIBE_GROUPS, 0, 6, DescribeGroupsRequest::read);

    private final GroupCoordinatorService groups;

    public DescribeGroupsHandler(GroupCoordinatorService groups) {
        this.groups = groups;
    }

    @Override
    public Api<DescribeGroupsRequest, DescribeGroupsResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<DescribeGroupsResponse> handle(Call call, DescribeGroupsRequest request) {
        return ScatterGather.gather(
                        call.shard(),
                        Entries.once(request.groups(), id -> id),
                        _ -> call.shard(),
                        groupId -> describe(call, groupId))
                .thenApply(described -> {
                    if (request.includeAuthorizedOperations()) {
                        described.stream()
                                .filter(group -> group.errorCode() == ErrorCode.NONE.code())
                                .forEach(group ->
                                        group.authorizedOperations(call.rights().bits(GROUP, group.groupId())));
                    }
                    return new DescribeGroupsResponse().groups(described);
                });
    }

    private CompletionStage<DescribedGroup> describe(Call call, String groupId) {
        if (!call.may(DESCRIBE, GROUP, groupId)) {
            return CompletableFuture.completedFuture(
                    new DescribedGroup().groupId(groupId).errorCode(call.code(ErrorCode.GROUP_AUTHORIZATION_FAILED)));
        }
        return groups.read(
                groupId,
                coordinator -> coordinator.describeGroup(groupId, call.version()),
                error -> new DescribedGroup().groupId(groupId).errorCode(call.code(error)));
    }
}
