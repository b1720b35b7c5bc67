package io.highwater.broker.server.api.group;

import static io.highwater.broker.core.controller.security.AclOperation.DELETE;
import static io.highwater.broker.core.controller.security.ResourceType.GROUP;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.DeleteGroupsRequest;
import io.highwater.broker.protocol.message.DeleteGroupsResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles DeleteGroups: deletes empty groups and their offsets.
public final class DeleteGroupsHandler implements Handler<DeleteGroupsRequest, DeleteGroupsResponse> {
    private static final Api<DeleteGroupsRequest, DeleteGroupsResponse> API =
            Api.of(ApiKey.DELETE_GROUPS, 0, 3, DeleteGroupsRequest::read);

    private final GroupCoordinatorService groups;

    public DeleteGroupsHandler(GroupCoordinatorService groups) {
        this.groups = groups;
    }

    @Override
    public Api<DeleteGroupsRequest, DeleteGroupsResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<DeleteGroupsResponse> handle(Call call, DeleteGroupsRequest request) {
        List<String> groupIds = request.groupsNames().stream().distinct().toList();
        return ScatterGather.gather(call.shard(), groupIds, _ -> call.shard(), groupId -> delete(call, groupId))
                .thenApply(DeleteGroupsHandler::merge);
    }

    private CompletionStage<DeleteGroupsResponse> delete(Call call, String groupId) {
        if (!call.may(DELETE, GROUP, groupId)) {
            return CompletableFuture.completedFuture(refusal(call, groupId, ErrorCode.GROUP_AUTHORIZATION_FAILED));
        }
        var one = new DeleteGroupsRequest().groupsNames(new ArrayList<>(List.of(groupId)));
        return groups.ask(
                groupId,
                call.requester(),
                (coordinator, context, nowMs) -> coordinator.onDeleteGroups(one, context, nowMs),
                DeleteGroupsResponse.class,
                error -> refusal(call, groupId, error));
    }

    private static DeleteGroupsResponse refusal(Call call, String groupId, ErrorCode error) {
        var response = new DeleteGroupsResponse();
        response.results()
                .add(new DeleteGroupsResponse.DeletableGroupResult()
                        .groupId(groupId)
                        .errorCode(call.code(error)));
        return response;
    }

    private static DeleteGroupsResponse merge(List<DeleteGroupsResponse> parts) {
        var merged = new DeleteGroupsResponse();
        parts.forEach(part -> merged.results().addAll(part.results()));
        return merged;
    }
}
