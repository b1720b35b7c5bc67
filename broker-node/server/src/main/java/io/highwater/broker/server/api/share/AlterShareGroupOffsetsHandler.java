package io.highwater.broker.server.api.share;

import static io.highwater.broker.core.controller.security.AclOperation.READ;
import static io.highwater.broker.core.controller.security.ResourceType.GROUP;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.AlterShareGroupOffsetsRequest;
import io.highwater.broker.protocol.message.AlterShareGroupOffsetsResponse;
import io.highwater.broker.protocol.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponsePartition;
import io.highwater.broker.protocol.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponseTopic;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Handles AlterShareGroupOffsets: sets the start offsets of an empty share group.
record AlterShareGroupOffsetsHandler(GroupCoordinatorService groups, MetadataCache metadata)
        implements Handler<AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse> {
    private static final Api<AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse> API =
            Api.of(ApiKey.ALTER_SHARE_GROUP_OFFSETS, 0, 0, AlterShareGroupOffsetsRequest::read);

    @Override
    public Api<AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<AlterShareGroupOffsetsResponse> handle(Call call, AlterShareGroupOffsetsRequest request) {
        Function<ErrorCode, AlterShareGroupOffsetsResponse> refused = error ->
                new AlterShareGroupOffsetsResponse().errorCode(call.code(error)).errorMessage(error.message());
        if (!call.may(READ, GROUP, request.groupId())) {
            return CompletableFuture.completedFuture(refused.apply(ErrorCode.GROUP_AUTHORIZATION_FAILED));
        }
        if (request.groupId().isEmpty()) {
            return CompletableFuture.completedFuture(refused.apply(ErrorCode.INVALID_GROUP_ID));
        }
        var allowed = new AlterShareGroupOffsetsRequest().groupId(request.groupId());
        var denied = new ArrayList<AlterShareGroupOffsetsResponseTopic>();
        for (var topic : request.topics()) {
            if (call.may(READ, TOPIC, topic.topicName())) {
                allowed.topics().add(topic);
            } else {
                denied.add(new AlterShareGroupOffsetsResponseTopic()
                        .topicName(topic.topicName())
                        .topicId(metadata.image()
                                .topic(topic.topicName())
                                .map(TopicImage::id)
                                .orElse(Uuid.ZERO))
                        .partitions(topic.partitions().stream()
                                .map(one -> new AlterShareGroupOffsetsResponsePartition()
                                        .partitionIndex(one.partitionIndex())
                                        .errorCode(call.code(ErrorCode.TOPIC_AUTHORIZATION_FAILED))
                                        .errorMessage(ErrorCode.TOPIC_AUTHORIZATION_FAILED.message()))
                                .toList()));
            }
        }
        return ShareApis.ask(
                        groups,
                        call,
                        request.groupId(),
                        (coordinator, context, nowMs) -> coordinator.onAlterShareGroupOffsets(allowed, context, nowMs),
                        AlterShareGroupOffsetsResponse.class,
                        refused)
                .thenApply(response -> {
                    if (response.errorCode() == ErrorCode.NONE.code()) {
                        response.responses().addAll(0, denied);
                    }
                    return response;
                });
    }
}
