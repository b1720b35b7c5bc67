package io.highwater.broker.server.api.group;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.ResourceType.GROUP;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ListGroupsRequest;
import io.highwater.broker.protocol.message.ListGroupsResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Handles ListGroups for all coordinators of this node. Reports an error while one of them is loading, because the
/// groups missing from a partial list would appear to be deleted.
public final class ListGroupsHandler implements Handler<ListGroupsRequest, ListGroupsResponse> {
    private static final Api<ListGroupsRequest, ListGroupsResponse> API =
            Api.of(ApiKey.LIST_GROUPS, 0, 5, ListGroupsRequest::read);

    private final GroupCoordinatorService groups;

    public ListGroupsHandler(GroupCoordinatorService groups) {
        this.groups = groups;
    }

    /// The result from one coordinator.
    private record Part(ErrorCode error, List<ListGroupsResponse.ListedGroup> groups) {}

    @Override
    public Api<ListGroupsRequest, ListGroupsResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<ListGroupsResponse> handle(Call call, ListGroupsRequest request) {
        return groups.readAll(
                        call.shard(),
                        coordinator -> new Part(
                                ErrorCode.NONE, coordinator.listGroups(request.statesFilter(), request.typesFilter())),
                        error -> new Part(error, List.of()))
                .thenApply(parts -> response(call, parts));
    }

    private static ListGroupsResponse response(Call call, List<Part> parts) {
        var listed = new ArrayList<ListGroupsResponse.ListedGroup>();
        for (Part part : parts) {
            if (part.error() == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS) {
                return new ListGroupsResponse().errorCode(call.code(part.error()));
            }
            listed.addAll(part.groups());
        }
        listed.removeIf(group -> !call.rights().hasByCluster(DESCRIBE, GROUP, group.groupId())
                && !call.rights().has(DESCRIBE, GROUP, group.groupId()));
        return new ListGroupsResponse().groups(listed);
    }
}
