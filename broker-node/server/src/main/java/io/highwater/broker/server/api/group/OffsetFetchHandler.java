package io.highwater.broker.server.api.group;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.ResourceType.GROUP;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.OffsetFetchRequest;
import io.highwater.broker.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.highwater.broker.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.highwater.broker.protocol.message.OffsetFetchResponse;
import io.highwater.broker.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.highwater.broker.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartition;
import io.highwater.broker.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopic;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Entries;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles OffsetFetch: returns committed offsets. The single-group format of versions up to 7 is converted to and from
/// the multi-group format.
public final class OffsetFetchHandler implements Handler<OffsetFetchRequest, OffsetFetchResponse> {
    private static final Api<OffsetFetchRequest, OffsetFetchResponse> API =
            Api.of(ApiKey.OFFSET_FETCH, 1, 10, OffsetFetchRequest::read);
    private static final short FIRST_WITH_GROUPS = 8;
    private static final short FIRST_WITH_GROUP_ERROR = 2;
    private static final short FIRST_BY_TOPIC_ID = 10;

    private final GroupCoordinatorService groups;
    private final MetadataCache metadata;

    public OffsetFetchHandler(GroupCoordinatorService groups, MetadataCache metadata) {
        this.groups = groups;
        this.metadata = metadata;
    }

    @Override
    public Api<OffsetFetchRequest, OffsetFetchResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<OffsetFetchResponse> handle(Call call, OffsetFetchRequest request) {
        List<OffsetFetchRequestGroup> asked = call.version() >= FIRST_WITH_GROUPS
                ? Entries.once(request.groups(), OffsetFetchRequestGroup::groupId)
                : List.of(single(request));
        return ScatterGather.gather(call.shard(), asked, _ -> call.shard(), group -> fetch(call, request, group))
                .thenApply(answers -> call.version() >= FIRST_WITH_GROUPS
                        ? new OffsetFetchResponse().groups(answers)
                        : single(call, asked.getFirst(), answers.getFirst()));
    }

    private CompletionStage<OffsetFetchResponseGroup> fetch(
            Call call, OffsetFetchRequest request, OffsetFetchRequestGroup group) {
        if (!call.may(DESCRIBE, GROUP, group.groupId())) {
            return CompletableFuture.completedFuture(new OffsetFetchResponseGroup()
                    .groupId(group.groupId())
                    .errorCode(call.code(ErrorCode.GROUP_AUTHORIZATION_FAILED)));
        }
        var ids = new TopicIds(call.visible(metadata.image()));
        boolean byId = call.version() >= FIRST_BY_TOPIC_ID;
        OffsetFetchRequestGroup asked = byId ? ids.named(group) : group;
        return groups.read(
                        group.groupId(),
                        coordinator -> visible(call, asked, coordinator.fetchOffsets(asked, request.requireStable())),
                        error -> new OffsetFetchResponseGroup()
                                .groupId(group.groupId())
                                .errorCode(call.code(error)))
                .thenApply(answer -> byId && answer.errorCode() == ErrorCode.NONE.code()
                        ? ids.identified(group, answer, call.code(unknownId(group, ids)))
                        : answer);
    }

    /// Rejects unauthorized topics if the request names them, and omits them if it is for all topics.
    private static OffsetFetchResponseGroup visible(
            Call call, OffsetFetchRequestGroup asked, OffsetFetchResponseGroup answer) {
        if (asked.topics() == null) {
            return answer.topics(answer.topics().stream()
                    .filter(topic -> call.rights().has(DESCRIBE, TOPIC, topic.name()))
                    .toList());
        }
        answer.topics().stream()
                .filter(topic -> !call.may(DESCRIBE, TOPIC, topic.name()))
                .flatMap(topic -> topic.partitions().stream())
                .forEach(partition -> partition
                        .committedOffset(-1)
                        .committedLeaderEpoch(-1)
                        .metadata("")
                        .errorCode(call.code(ErrorCode.TOPIC_AUTHORIZATION_FAILED)));
        return answer;
    }

    private static ErrorCode unknownId(OffsetFetchRequestGroup group, TopicIds ids) {
        return ids.knowsAll(group) ? ErrorCode.NONE : ErrorCode.UNKNOWN_TOPIC_ID;
    }

    private static OffsetFetchRequestGroup single(OffsetFetchRequest request) {
        var group = new OffsetFetchRequestGroup().groupId(request.groupId());
        var topics = request.topics();
        if (topics == null) {
            return group.topics(null);
        }
        var wanted = new ArrayList<OffsetFetchRequestTopics>();
        topics.forEach(topic -> wanted.add(
                new OffsetFetchRequestTopics().name(topic.name()).partitionIndexes(topic.partitionIndexes())));
        return group.topics(wanted);
    }

    /// Builds a single-group response. Version 1 has no top-level error, and repeats it for every partition.
    private static OffsetFetchResponse single(
            Call call, OffsetFetchRequestGroup asked, OffsetFetchResponseGroup answer) {
        var response = new OffsetFetchResponse();
        if (call.version() >= FIRST_WITH_GROUP_ERROR) {
            response.errorCode(answer.errorCode());
        } else if (answer.errorCode() != ErrorCode.NONE.code()) {
            return response.topics(failed(asked, answer.errorCode()));
        }
        var topics = new ArrayList<OffsetFetchResponseTopic>();
        for (OffsetFetchResponse.OffsetFetchResponseTopics topic : answer.topics()) {
            var translated = new OffsetFetchResponseTopic().name(topic.name());
            topic.partitions()
                    .forEach(partition -> translated
                            .partitions()
                            .add(new OffsetFetchResponsePartition()
                                    .partitionIndex(partition.partitionIndex())
                                    .committedOffset(partition.committedOffset())
                                    .committedLeaderEpoch(partition.committedLeaderEpoch())
                                    .metadata(partition.metadata())
                                    .errorCode(partition.errorCode())));
            topics.add(translated);
        }
        return response.topics(topics);
    }

    private static List<OffsetFetchResponseTopic> failed(OffsetFetchRequestGroup asked, short error) {
        var failed = new ArrayList<OffsetFetchResponseTopic>();
        var topics = asked.topics();
        if (topics != null) {
            for (OffsetFetchRequestTopics topic : topics) {
                var answers = new OffsetFetchResponseTopic().name(topic.name());
                topic.partitionIndexes()
                        .forEach(index -> answers.partitions()
                                .add(new OffsetFetchResponsePartition()
                                        .partitionIndex(index)
                                        .committedOffset(-1)
                                        .metadata("")
                                        .errorCode(error)));
                failed.add(answers);
            }
        }
        return failed;
    }
}
