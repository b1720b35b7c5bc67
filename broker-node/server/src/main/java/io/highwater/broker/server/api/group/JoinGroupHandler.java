package io.highwater.broker.server.api.group;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.JoinGroupRequest;
import io.highwater.broker.protocol.message.JoinGroupResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import java.util.concurrent.CompletionStage;

/// Handles JoinGroup: a member joins a classic group, or rejoins it during a rebalance.
public final class JoinGroupHandler implements Handler<JoinGroupRequest, JoinGroupResponse> {
    private static final Api<JoinGroupRequest, JoinGroupResponse> API =
            Api.of(ApiKey.JOIN_GROUP, 0, 9, JoinGroupRequest::read);

    private final GroupCoordinatorService groups;

    public JoinGroupHandler(GroupCoordinatorService groups) {
        this.groups = groups;
    }

    @Override
    public Api<JoinGroupRequest, JoinGroupResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<JoinGroupResponse> handle(Call call, JoinGroupRequest request) {
        return groups.ask(
                request.groupId(),
                call.requester(),
                (coordinator, context, nowMs) -> {
                    // The request may wait for days, and the data retained from it is charged to its group.
                    call.scale().release();
                    return coordinator.onJoinGroup(request, context, nowMs);
                },
                JoinGroupResponse.class,
                error -> new JoinGroupResponse().errorCode(call.code(error)));
    }
}
