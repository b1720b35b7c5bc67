package io.highwater.broker.server.api.group;

import static io.highwater.broker.core.controller.security.AclOperation.DELETE;
import static io.highwater.broker.core.controller.security.AclOperation.READ;
import static io.highwater.broker.core.controller.security.ResourceType.GROUP;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.OffsetDeleteRequest;
import io.highwater.broker.protocol.message.OffsetDeleteRequest.OffsetDeleteRequestTopic;
import io.highwater.broker.protocol.message.OffsetDeleteResponse;
import io.highwater.broker.protocol.message.OffsetDeleteResponse.OffsetDeleteResponsePartition;
import io.highwater.broker.protocol.message.OffsetDeleteResponse.OffsetDeleteResponseTopic;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles OffsetDelete: deletes a group's committed offsets for the given partitions.
public final class OffsetDeleteHandler implements Handler<OffsetDeleteRequest, OffsetDeleteResponse> {
    private static final Api<OffsetDeleteRequest, OffsetDeleteResponse> API =
            Api.of(ApiKey.OFFSET_DELETE, 0, 0, OffsetDeleteRequest::read);

    private final GroupCoordinatorService groups;
    private final MetadataCache metadata;

    public OffsetDeleteHandler(GroupCoordinatorService groups, MetadataCache metadata) {
        this.groups = groups;
        this.metadata = metadata;
    }

    @Override
    public Api<OffsetDeleteRequest, OffsetDeleteResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<OffsetDeleteResponse> handle(Call call, OffsetDeleteRequest request) {
        if (!call.may(DELETE, GROUP, request.groupId())) {
            return CompletableFuture.completedFuture(
                    new OffsetDeleteResponse().errorCode(call.code(ErrorCode.GROUP_AUTHORIZATION_FAILED)));
        }
        if (request.groupId().isEmpty()) {
            return CompletableFuture.completedFuture(
                    new OffsetDeleteResponse().errorCode(call.code(ErrorCode.INVALID_GROUP_ID)));
        }
        var refused = new ArrayList<OffsetDeleteResponseTopic>();
        request.topics().forEach(topic -> keepKnown(call, topic, refused));
        request.topics().removeIf(topic -> topic.partitions().isEmpty());
        return groups.ask(
                        request.groupId(),
                        call.requester(),
                        (coordinator, context, nowMs) -> coordinator.onOffsetDelete(request, context, nowMs),
                        OffsetDeleteResponse.class,
                        error -> new OffsetDeleteResponse().errorCode(call.code(error)))
                .thenApply(response -> merge(response, refused));
    }

    /// Rejects unknown and unauthorized partitions, and leaves the rest in the request for the coordinator.
    private void keepKnown(Call call, OffsetDeleteRequestTopic topic, List<OffsetDeleteResponseTopic> refused) {
        boolean isAllowed = call.may(READ, TOPIC, topic.name());
        ErrorCode error = isAllowed ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        int count = isAllowed ? metadata.partitionCount(topic.name()) : 0;
        var unknown = new OffsetDeleteResponseTopic().name(topic.name());
        topic.partitions().removeIf(partition -> {
            boolean isUnknown = partition.partitionIndex() < 0 || partition.partitionIndex() >= count;
            if (isUnknown) {
                unknown.partitions()
                        .add(new OffsetDeleteResponsePartition()
                                .partitionIndex(partition.partitionIndex())
                                .errorCode(call.code(error)));
            }
            return isUnknown;
        });
        if (!unknown.partitions().isEmpty()) {
            refused.add(unknown);
        }
    }

    private static OffsetDeleteResponse merge(OffsetDeleteResponse response, List<OffsetDeleteResponseTopic> refused) {
        if (response.errorCode() != ErrorCode.NONE.code()) {
            return response;
        }
        var topics = new ArrayList<>(response.topics());
        var first = new HashMap<String, OffsetDeleteResponseTopic>();
        topics.forEach(topic -> first.putIfAbsent(topic.name(), topic));
        for (OffsetDeleteResponseTopic topic : refused) {
            OffsetDeleteResponseTopic present = first.putIfAbsent(topic.name(), topic);
            if (present == null) {
                topics.add(topic);
            } else {
                present.partitions().addAll(topic.partitions());
            }
        }
        return response.topics(topics);
    }
}
