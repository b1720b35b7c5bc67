package io.highwater.broker.server.api.share;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.AclOperation.READ;
import static io.highwater.broker.core.controller.security.ResourceType.GROUP;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.highwater.broker.protocol.message.ShareGroupHeartbeatResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.settings.Settings;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Handles ShareGroupHeartbeat: a member joins, stays or leaves, and receives its assignment.
record ShareGroupHeartbeatHandler(GroupCoordinatorService groups)
        implements Handler<ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse> {
    private static final Api<ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse> API =
            Api.of(ApiKey.SHARE_GROUP_HEARTBEAT, 1, 1, ShareGroupHeartbeatRequest::read);

    @Override
    public Api<ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<ShareGroupHeartbeatResponse> handle(Call call, ShareGroupHeartbeatRequest request) {
        ErrorCode refusal = check(call, request);
        Function<ErrorCode, ShareGroupHeartbeatResponse> refused =
                error -> new ShareGroupHeartbeatResponse().errorCode(call.code(error));
        if (refusal != ErrorCode.NONE) {
            return CompletableFuture.completedFuture(refused.apply(refusal));
        }
        return ShareApis.ask(
                        groups,
                        call,
                        request.groupId(),
                        (coordinator, context, nowMs) -> coordinator.onShareGroupHeartbeat(request, context, nowMs),
                        ShareGroupHeartbeatResponse.class,
                        refused)
                .thenApply(response -> paced(call, request.groupId(), response));
    }

    private static ErrorCode check(Call call, ShareGroupHeartbeatRequest request) {
        if (!call.may(READ, GROUP, request.groupId())) {
            return ErrorCode.GROUP_AUTHORIZATION_FAILED;
        }
        if (!ShareSessionCache.isMemberId(request.memberId())) {
            return ErrorCode.INVALID_REQUEST;
        }
        List<String> topics = request.subscribedTopicNames();
        return topics == null || topics.stream().allMatch(topic -> call.may(DESCRIBE, TOPIC, topic))
                ? ErrorCode.NONE
                : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    }

    /// Restores the normal heartbeat interval for all but the Java client, as in consumer groups.
    private ShareGroupHeartbeatResponse paced(Call call, String groupId, ShareGroupHeartbeatResponse response) {
        return response.heartbeatIntervalMs() == 0
                        || call.connection().isJavaClient().get()
                ? response
                : response.heartbeatIntervalMs(
                        groups.shareGroups().configs().get(groupId, Settings.SHARE_HEARTBEAT_INTERVAL_MS));
    }
}
