package io.highwater.broker.server.api.share;

import static io.highwater.broker.core.controller.security.AclOperation.DELETE;
import static io.highwater.broker.core.controller.security.AclOperation.READ;
import static io.highwater.broker.core.controller.security.ResourceType.GROUP;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.DeleteShareGroupOffsetsRequest;
import io.highwater.broker.protocol.message.DeleteShareGroupOffsetsResponse;
import io.highwater.broker.protocol.message.DeleteShareGroupOffsetsResponse.DeleteShareGroupOffsetsResponseTopic;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Entries;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Handles DeleteShareGroupOffsets: deletes the state of an empty share group for the given topics.
record DeleteShareGroupOffsetsHandler(GroupCoordinatorService groups)
        implements Handler<DeleteShareGroupOffsetsRequest, DeleteShareGroupOffsetsResponse> {
    private static final Api<DeleteShareGroupOffsetsRequest, DeleteShareGroupOffsetsResponse> API =
            Api.of(ApiKey.DELETE_SHARE_GROUP_OFFSETS, 0, 0, DeleteShareGroupOffsetsRequest::read);

    @Override
    public Api<DeleteShareGroupOffsetsRequest, DeleteShareGroupOffsetsResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<DeleteShareGroupOffsetsResponse> handle(Call call, DeleteShareGroupOffsetsRequest request) {
        Function<ErrorCode, DeleteShareGroupOffsetsResponse> refused = error -> new DeleteShareGroupOffsetsResponse()
                .errorCode(call.code(error))
                .errorMessage(error.message());
        if (!call.may(DELETE, GROUP, request.groupId())) {
            return CompletableFuture.completedFuture(refused.apply(ErrorCode.GROUP_AUTHORIZATION_FAILED));
        }
        if (request.groupId().isEmpty()) {
            return CompletableFuture.completedFuture(refused.apply(ErrorCode.INVALID_GROUP_ID));
        }
        var allowed = new DeleteShareGroupOffsetsRequest().groupId(request.groupId());
        var denied = new ArrayList<DeleteShareGroupOffsetsResponseTopic>();
        for (var topic : Entries.once(request.topics(), one -> one.topicName())) {
            if (call.may(READ, TOPIC, topic.topicName())) {
                allowed.topics().add(topic);
            } else {
                denied.add(new DeleteShareGroupOffsetsResponseTopic()
                        .topicName(topic.topicName())
                        .errorCode(call.code(ErrorCode.TOPIC_AUTHORIZATION_FAILED))
                        .errorMessage(ErrorCode.TOPIC_AUTHORIZATION_FAILED.message()));
            }
        }
        return ShareApis.ask(
                        groups,
                        call,
                        request.groupId(),
                        (coordinator, context, _) -> coordinator.onDeleteShareGroupOffsets(allowed, context),
                        DeleteShareGroupOffsetsResponse.class,
                        refused)
                .thenApply(response -> {
                    if (response.errorCode() == ErrorCode.NONE.code()) {
                        response.responses().addAll(0, denied);
                    }
                    return response;
                });
    }
}
