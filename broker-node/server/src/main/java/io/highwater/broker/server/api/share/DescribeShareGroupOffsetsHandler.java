package io.highwater.broker.server.api.share;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.ResourceType.GROUP;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.core.group.GroupCoordinator;
import io.highwater.broker.core.share.state.SharePartitionKey;
import io.highwater.broker.core.share.state.ShareState;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.DescribeShareGroupOffsetsRequest;
import io.highwater.broker.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.highwater.broker.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestTopic;
import io.highwater.broker.protocol.message.DescribeShareGroupOffsetsResponse;
import io.highwater.broker.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup;
import io.highwater.broker.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.highwater.broker.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Entries;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.share.ShareOffsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Handles DescribeShareGroupOffsets: returns the start offset and lag of each share partition.
record DescribeShareGroupOffsetsHandler(GroupCoordinatorService groups, MetadataCache metadata)
        implements Handler<DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse> {
    private static final Api<DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse> API =
            Api.of(ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS, 0, 1, DescribeShareGroupOffsetsRequest::read);
    /// Estimated heap size of one partition's result until the response is written, in bytes.
    private static final long POSITION_BYTES = 300;

    @Override
    public Api<DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<DescribeShareGroupOffsetsResponse> handle(
            Call call, DescribeShareGroupOffsetsRequest request) {
        return ScatterGather.gather(
                        call.shard(),
                        Entries.once(request.groups(), group -> group.groupId()),
                        _ -> call.shard(),
                        group -> describe(call, group))
                .thenApply(new DescribeShareGroupOffsetsResponse()::groups);
    }

    private CompletionStage<DescribeShareGroupOffsetsResponseGroup> describe(
            Call call, DescribeShareGroupOffsetsRequestGroup asked) {
        var answer = new DescribeShareGroupOffsetsResponseGroup().groupId(asked.groupId());
        Function<ErrorCode, CompletionStage<DescribeShareGroupOffsetsResponseGroup>> refused =
                error -> CompletableFuture.completedFuture(answer.errorCode(call.code(error)));
        if (!call.may(DESCRIBE, GROUP, asked.groupId())) {
            return refused.apply(ErrorCode.GROUP_AUTHORIZATION_FAILED);
        }
        var topics = asked.topics();
        return ShareApis.read(
                        groups,
                        asked.groupId(),
                        coordinator -> fill(
                                call,
                                answer,
                                topics == null ? all(call, coordinator, asked.groupId()) : named(call, topics, answer)),
                        refused)
                .thenCompose(Function.identity());
    }

    private List<SharePartitionKey> all(Call call, GroupCoordinator coordinator, String groupId) {
        return coordinator.sharePartitions(groupId).stream()
                .filter(one -> metadata.topicName(one.topicId())
                        .filter(name -> call.rights().has(DESCRIBE, TOPIC, name))
                        .isPresent())
                .map(one -> new SharePartitionKey(groupId, one.topicId(), one.index()))
                .toList();
    }

    /// Returns the partitions to look up. Denied or unknown topics are added to the response directly.
    private List<SharePartitionKey> named(
            Call call,
            List<DescribeShareGroupOffsetsRequestTopic> topics,
            DescribeShareGroupOffsetsResponseGroup answer) {
        var keys = new ArrayList<SharePartitionKey>();
        for (var topic : topics) {
            boolean isAllowed = call.may(DESCRIBE, TOPIC, topic.topicName());
            Optional<TopicImage> known = metadata.image().topic(topic.topicName());
            if (isAllowed && known.isPresent()) {
                topic.partitions()
                        .forEach(index -> keys.add(new SharePartitionKey(
                                answer.groupId(), known.get().id(), index)));
            } else {
                answer.topics()
                        .add(withoutOffsets(
                                call, topic, isAllowed ? ErrorCode.NONE : ErrorCode.TOPIC_AUTHORIZATION_FAILED));
            }
        }
        return keys;
    }

    private static DescribeShareGroupOffsetsResponseTopic withoutOffsets(
            Call call, DescribeShareGroupOffsetsRequestTopic topic, ErrorCode error) {
        short code = call.code(error);
        var partitions = Entries.lazily(
                topic.partitions(),
                index -> new DescribeShareGroupOffsetsResponsePartition()
                        .partitionIndex(index)
                        .startOffset(ShareState.UNKNOWN)
                        .errorCode(code)
                        .errorMessage(ShareApis.message(error)));
        return new DescribeShareGroupOffsetsResponseTopic()
                .topicName(topic.topicName())
                .partitions(partitions);
    }

    /// Adds the offsets. An unreadable state fails the group, so that the tool retries instead of showing none.
    private CompletionStage<DescribeShareGroupOffsetsResponseGroup> fill(
            Call call, DescribeShareGroupOffsetsResponseGroup answer, List<SharePartitionKey> keys) {
        call.scale().accept(POSITION_BYTES * keys.size());
        return groups.shareGroups().offsets().of(call.shard(), keys).thenApply(positions -> {
            var topics = new LinkedHashMap<Uuid, DescribeShareGroupOffsetsResponseTopic>();
            for (ShareOffsets.Position one : positions) {
                if (one.stored().error() != ErrorCode.NONE) {
                    return answer.errorCode(call.code(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS));
                }
                ShareState state = one.stored().state();
                topics.computeIfAbsent(
                                one.key().topicId(),
                                id -> new DescribeShareGroupOffsetsResponseTopic()
                                        .topicId(id)
                                        .topicName(one.id().topic()))
                        .partitions()
                        .add(new DescribeShareGroupOffsetsResponsePartition()
                                .partitionIndex(one.id().partition())
                                .startOffset(state.startOffset())
                                .leaderEpoch(Math.max(0, state.leaderEpoch()))
                                .lag(one.lag()));
            }
            answer.topics().addAll(0, topics.values());
            return answer;
        });
    }
}
