package io.highwater.broker.server.api.group;

import static io.highwater.broker.core.controller.security.AclOperation.READ;
import static io.highwater.broker.core.controller.security.ResourceType.GROUP;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.OffsetCommitRequest;
import io.highwater.broker.protocol.message.OffsetCommitResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/// Handles OffsetCommit. Rejects unknown partitions, and passes the others to the group coordinator.
public final class OffsetCommitHandler implements Handler<OffsetCommitRequest, OffsetCommitResponse> {
    private static final Api<OffsetCommitRequest, OffsetCommitResponse> API =
            Api.of(ApiKey.OFFSET_COMMIT, 2, 10, OffsetCommitRequest::read);

    /// The first version that identifies topics by id.
    private static final short FIRST_BY_TOPIC_ID = 10;

    private final GroupCoordinatorService groups;
    private final MetadataCache metadata;

    public OffsetCommitHandler(GroupCoordinatorService groups, MetadataCache metadata) {
        this.groups = groups;
        this.metadata = metadata;
    }

    @Override
    public Api<OffsetCommitRequest, OffsetCommitResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<OffsetCommitResponse> handle(Call call, OffsetCommitRequest request) {
        return ofKnownPartitions(
                call,
                request,
                call.version() >= FIRST_BY_TOPIC_ID,
                () -> groups.ask(
                        request.groupId(),
                        call.requester(),
                        (coordinator, context, nowMs) -> coordinator.onOffsetCommit(request, context, nowMs),
                        OffsetCommitResponse.class,
                        error -> refusal(call, request, error)));
    }

    /// Removes unknown partitions from the request, commits the rest, and responds for all of them.
    CompletionStage<OffsetCommitResponse> ofKnownPartitions(
            Call call,
            OffsetCommitRequest request,
            boolean byId,
            Supplier<CompletionStage<OffsetCommitResponse>> commit) {
        if (!call.may(READ, GROUP, request.groupId())) {
            return CompletableFuture.completedFuture(refusal(call, request, ErrorCode.GROUP_AUTHORIZATION_FAILED));
        }
        var refused = new ArrayList<OffsetCommitResponse.OffsetCommitResponseTopic>();
        var named = byId ? named(call, request.topics(), refused) : request.topics();
        request.topics(known(call, named, refused));
        if (request.topics().isEmpty() && !refused.isEmpty()) {
            return CompletableFuture.completedFuture(merge(new OffsetCommitResponse(), refused));
        }
        return commit.get().thenApply(response -> merge(response, refused));
    }

    /// Resolves topic ids to names, by which coordinators identify topics.
    private List<OffsetCommitRequest.OffsetCommitRequestTopic> named(
            Call call,
            List<OffsetCommitRequest.OffsetCommitRequestTopic> topics,
            List<OffsetCommitResponse.OffsetCommitResponseTopic> refused) {
        var named = new ArrayList<OffsetCommitRequest.OffsetCommitRequestTopic>();
        for (OffsetCommitRequest.OffsetCommitRequestTopic topic : topics) {
            call.topicName(metadata, topic.topicId()).ifPresentOrElse(name -> named.add(topic.name(name)), () -> {
                var unknown = new OffsetCommitResponse.OffsetCommitResponseTopic().topicId(topic.topicId());
                topic.partitions()
                        .forEach(partition -> unknown.partitions()
                                .add(answer(call, partition.partitionIndex(), ErrorCode.UNKNOWN_TOPIC_ID)));
                refused.add(unknown);
            });
        }
        return named;
    }

    private List<OffsetCommitRequest.OffsetCommitRequestTopic> known(
            Call call,
            List<OffsetCommitRequest.OffsetCommitRequestTopic> topics,
            List<OffsetCommitResponse.OffsetCommitResponseTopic> refused) {
        var known = new ArrayList<OffsetCommitRequest.OffsetCommitRequestTopic>();
        for (OffsetCommitRequest.OffsetCommitRequestTopic topic : topics) {
            boolean isAllowed = call.may(READ, TOPIC, topic.name());
            ErrorCode error = isAllowed ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
            Optional<TopicImage> found = metadata.image().topic(topic.name()).filter(_ -> isAllowed);
            if (topic.topicId().equals(Uuid.ZERO)) {
                // Bind the offset to this topic id, so that it does not apply to a recreated topic.
                found.ifPresent(current -> topic.topicId(current.id()));
            }
            int count = found.map(current -> current.partitions().size()).orElse(0);
            var unknown = new OffsetCommitResponse.OffsetCommitResponseTopic()
                    .name(topic.name())
                    .topicId(topic.topicId());
            var rest = new ArrayList<OffsetCommitRequest.OffsetCommitRequestPartition>();
            for (var partition : topic.partitions()) {
                if (partition.partitionIndex() >= 0 && partition.partitionIndex() < count) {
                    rest.add(partition);
                } else {
                    unknown.partitions().add(answer(call, partition.partitionIndex(), error));
                }
            }
            if (!unknown.partitions().isEmpty()) {
                refused.add(unknown);
            }
            if (!rest.isEmpty()) {
                known.add(topic.partitions(rest));
            }
        }
        return known;
    }

    static OffsetCommitResponse refusal(Call call, OffsetCommitRequest request, ErrorCode error) {
        var response = new OffsetCommitResponse();
        for (OffsetCommitRequest.OffsetCommitRequestTopic topic : request.topics()) {
            var answers = new OffsetCommitResponse.OffsetCommitResponseTopic()
                    .name(topic.name())
                    .topicId(topic.topicId());
            topic.partitions()
                    .forEach(partition -> answers.partitions().add(answer(call, partition.partitionIndex(), error)));
            response.topics().add(answers);
        }
        return response;
    }

    private static OffsetCommitResponse merge(
            OffsetCommitResponse response, List<OffsetCommitResponse.OffsetCommitResponseTopic> refused) {
        if (refused.isEmpty()) {
            return response;
        }
        var topics = new ArrayList<>(response.topics());
        var first = new HashMap<Topic, OffsetCommitResponse.OffsetCommitResponseTopic>();
        topics.forEach(topic -> first.putIfAbsent(new Topic(topic.name(), topic.topicId()), topic));
        for (var topic : refused) {
            var present = first.putIfAbsent(new Topic(topic.name(), topic.topicId()), topic);
            if (present == null) {
                topics.add(topic);
            } else {
                present.partitions().addAll(topic.partitions());
            }
        }
        return response.topics(topics);
    }

    /// A topic's name and id for the response.
    private record Topic(String name, Uuid id) {}

    private static OffsetCommitResponse.OffsetCommitResponsePartition answer(
            Call call, int partition, ErrorCode error) {
        return new OffsetCommitResponse.OffsetCommitResponsePartition()
                .partitionIndex(partition)
                .errorCode(call.code(error));
    }
}
