package io.highwater.broker.server.api.topic;

import static io.highwater.broker.core.controller.security.AclOperation.CREATE;
import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.core.controller.image.BrokerImage;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.core.controller.image.TopicNames;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.MetadataRequest;
import io.highwater.broker.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.highwater.broker.protocol.message.MetadataResponse;
import io.highwater.broker.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.highwater.broker.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.highwater.broker.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Entries;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.controller.AutoTopicCreationManager;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Handles Metadata: returns topics, partition leaders and broker addresses. Creates missing topics if that is allowed,
/// and waits for them, so that clients need not retry.
public final class MetadataHandler implements Handler<MetadataRequest, MetadataResponse> {
    private static final Api<MetadataRequest, MetadataResponse> API =
            Api.of(ApiKey.METADATA, 0, 13, MetadataRequest::read);
    /// The first version in which an empty topic list means no topics instead of all.
    private static final short FIRST_WITH_NO_TOPICS = 1;
    /// The first version with nullable topic names in responses. Versions 10 and 11 accept ids but need a name.
    private static final short FIRST_WITH_NULL_NAMES = 12;

    private final MetadataCache metadata;
    private final AutoTopicCreationManager creation;
    private final String clusterId;
    private final int nodeId;

    public MetadataHandler(MetadataCache metadata, AutoTopicCreationManager creation, String clusterId, int nodeId) {
        this.metadata = metadata;
        this.creation = creation;
        this.clusterId = clusterId;
        this.nodeId = nodeId;
    }

    @Override
    public Api<MetadataRequest, MetadataResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<MetadataResponse> handle(Call call, MetadataRequest request) {
        List<MetadataRequestTopic> named = request.topics();
        List<MetadataRequestTopic> asked = named == null ? null : Entries.once(named, MetadataHandler::key);
        boolean all = asked == null || (asked.isEmpty() && call.version() < FIRST_WITH_NO_TOPICS);
        if (asked == null || all) {
            MetadataImage image = call.visible(metadata.image());
            return CompletableFuture.completedFuture(respond(
                    call,
                    request,
                    image,
                    image.topics().stream()
                            .filter(topic -> call.rights().has(DESCRIBE, TOPIC, topic.name()))
                            .map(topic -> describe(call, request, image, topic))
                            .toList()));
        }
        var failures = new HashMap<String, ErrorCode>();
        var missing = new ArrayList<String>();
        for (String name : request.allowAutoTopicCreation() ? missing(call, asked) : List.<String>of()) {
            if (call.rights().hasByCluster(CREATE, TOPIC, name) || call.rights().has(CREATE, TOPIC, name)) {
                missing.add(name);
            } else if (creation.isAllowed() && !call.may(CREATE, TOPIC, name)) {
                failures.put(name, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
            }
        }
        CompletionStage<Map<String, ErrorCode>> created =
                missing.isEmpty() ? CompletableFuture.completedFuture(Map.of()) : creation.onDemand(missing);
        return created.thenApply(notCreated -> {
            failures.putAll(notCreated);
            MetadataImage image = call.visible(metadata.image());
            return respond(
                    call,
                    request,
                    image,
                    asked.stream()
                            .map(topic -> find(call, request, image, topic, failures))
                            .toList());
        });
    }

    private static Object key(MetadataRequestTopic topic) {
        return topic.topicId().equals(Uuid.ZERO) ? String.valueOf(topic.name()) : topic.topicId();
    }

    private List<String> missing(Call call, List<MetadataRequestTopic> asked) {
        MetadataImage image = call.visible(metadata.image());
        var missing = new ArrayList<String>();
        for (MetadataRequestTopic topic : asked) {
            String name = topic.name();
            if (name != null
                    && topic.topicId().equals(Uuid.ZERO)
                    && image.topic(name).isEmpty()
                    && call.rights().has(DESCRIBE, TOPIC, name)) {
                missing.add(name);
            }
        }
        return missing;
    }

    private MetadataResponseTopic find(
            Call call,
            MetadataRequest request,
            MetadataImage image,
            MetadataRequestTopic asked,
            Map<String, ErrorCode> failures) {
        String name = asked.name();
        if (!asked.topicId().equals(Uuid.ZERO)) {
            String noName = call.version() < FIRST_WITH_NULL_NAMES ? "" : null;
            return image.topic(asked.topicId())
                    .map(topic -> call.may(DESCRIBE, TOPIC, topic.name())
                            ? describe(call, request, image, topic)
                            : unknown(call, ErrorCode.TOPIC_AUTHORIZATION_FAILED, noName, asked.topicId()))
                    .orElseGet(() -> unknown(call, ErrorCode.UNKNOWN_TOPIC_ID, noName, asked.topicId()));
        }
        if (name == null) {
            return unknown(call, ErrorCode.INVALID_REQUEST, "", Uuid.ZERO);
        }
        if (!call.may(DESCRIBE, TOPIC, name)) {
            return unknown(call, ErrorCode.TOPIC_AUTHORIZATION_FAILED, name, Uuid.ZERO);
        }
        return image.topic(name)
                .map(topic -> describe(call, request, image, topic))
                .orElseGet(() -> unknown(call, failures.getOrDefault(name, whyMissing(name)), name, Uuid.ZERO));
    }

    private static ErrorCode whyMissing(String name) {
        return TopicNames.problem(name).isEmpty()
                ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                : ErrorCode.INVALID_TOPIC_EXCEPTION;
    }

    private static MetadataResponseTopic unknown(Call call, ErrorCode error, @Nullable String name, Uuid id) {
        return new MetadataResponseTopic()
                .errorCode(call.code(error))
                .name(name)
                .topicId(id);
    }

    private MetadataResponseTopic describe(Call call, MetadataRequest request, MetadataImage image, TopicImage topic) {
        var described = new MetadataResponseTopic()
                .name(topic.name())
                .topicId(topic.id())
                .isInternal(metadata.isInternal(topic.name()));
        if (request.includeTopicAuthorizedOperations()) {
            described.topicAuthorizedOperations(call.rights().bits(TOPIC, topic.name()));
        }
        topic.partitions().forEach(partition -> described.partitions().add(describe(image, partition)));
        return described;
    }

    private static MetadataResponsePartition describe(MetadataImage image, PartitionImage partition) {
        return new MetadataResponsePartition()
                .errorCode(
                        partition.leader() == PartitionImage.NO_LEADER
                                ? ErrorCode.LEADER_NOT_AVAILABLE.code()
                                : ErrorCode.NONE.code())
                .partitionIndex(partition.partition())
                .leaderId(partition.leader())
                .leaderEpoch(partition.leaderEpoch())
                .replicaNodes(partition.replicas())
                .isrNodes(partition.isr())
                .offlineReplicas(image.offlineReplicas(partition));
    }

    private MetadataResponse respond(
            Call call, MetadataRequest request, MetadataImage image, List<MetadataResponseTopic> topics) {
        var response = new MetadataResponse()
                .clusterId(clusterId)
                .controllerId(metadata.controllerId(nodeId))
                .topics(new ArrayList<>(topics));
        if (request.includeClusterAuthorizedOperations()) {
            response.clusterAuthorizedOperations(call.rights().clusterBits());
        }
        for (BrokerImage broker : image.activeBrokers()) {
            broker.endpoint(call.connection().listener())
                    .ifPresent(endpoint -> response.brokers()
                            .add(new MetadataResponseBroker()
                                    .nodeId(broker.id())
                                    .host(endpoint.host())
                                    .port(endpoint.port())
                                    .rack(broker.rack().orElse(null))));
        }
        return response;
    }
}
