package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.core.controller.image.InternalTopics;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.highwater.broker.protocol.message.CreateTopicsResponse;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/// Creates missing topics: internal topics, and those that clients request if auto-creation is allowed.
public final class AutoTopicCreationManager {
    private static final int TIMEOUT_MS = 10_000;

    private final QuorumController host;
    private final Controller controller;
    private final RefusedTopicsLog refusals;
    private final boolean allowed;
    private final MetadataCache metadata;
    private final List<CreatableTopic> internalTopics;
    private final Function<String, CreatableTopic> ordinaryTopic;

    /// @param allowed whether clients' topics are auto-created; internal topics always are
    /// @param internalTopics the definitions of the internal topics
    public AutoTopicCreationManager(
            QuorumController host,
            Controller controller,
            MetadataCache metadata,
            Shard clock,
            boolean allowed,
            List<CreatableTopic> internalTopics,
            Function<String, CreatableTopic> ordinaryTopic) {
        this.ordinaryTopic = ordinaryTopic;
        this.host = host;
        this.controller = controller;
        this.refusals = new RefusedTopicsLog(clock);
        this.allowed = allowed;
        this.metadata = metadata;
        this.internalTopics = List.copyOf(internalTopics);
    }

    /// Whether a topic that a client requests is auto-created.
    public boolean isAllowed() {
        return allowed;
    }

    /// Calls [#onDemand] for one topic, unless it already exists.
    public CompletionStage<Map<String, ErrorCode>> ensure(String name) {
        return metadata.partitionCount(name) > 0
                ? CompletableFuture.completedFuture(Map.of())
                : onDemand(List.of(name));
    }

    /// Creates the topics. Completes when they are usable, with the errors of those that could not be created.
    public CompletionStage<Map<String, ErrorCode>> onDemand(Collection<String> names) {
        List<CreatableTopic> internal = internalTopics.stream()
                .filter(topic -> names.contains(topic.name()))
                .toList();
        List<String> others =
                names.stream().filter(name -> !InternalTopics.isInternal(name)).toList();
        if (internal.isEmpty()) {
            return ordinary(others);
        }
        return create(internal)
                .thenCompose(failures -> ordinary(others).thenApply(more -> {
                    var all = new HashMap<>(failures);
                    all.putAll(more);
                    return all;
                }));
    }

    /// Creates a topic that the broker itself needs. Completes with the error, or `NONE` if the topic exists.
    public CompletionStage<ErrorCode> ofBroker(CreatableTopic topic) {
        return create(List.of(topic))
                .thenApply(failures -> failures.getOrDefault(topic.name(), ErrorCode.NONE))
                .exceptionally(_ -> ErrorCode.REQUEST_TIMED_OUT);
    }

    private CompletionStage<Map<String, ErrorCode>> ordinary(Collection<String> names) {
        if (!allowed || names.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        return create(names.stream().distinct().map(ordinaryTopic).toList());
    }

    private CompletionStage<Map<String, ErrorCode>> create(List<CreatableTopic> topics) {
        return host.isActive()
                ? host.decide(image -> create(image, topics), AutoTopicCreationManager::noRoom)
                        .thenApply(this::failures)
                : elsewhere(() -> create(topics), topics);
    }

    /// @param here creates the topics locally if this node has become the active controller meanwhile
    private CompletionStage<Map<String, ErrorCode>> elsewhere(
            Supplier<CompletionStage<Map<String, ErrorCode>>> here, List<CreatableTopic> topics) {
        var request = new PeerRequest<>(
                ApiKey.CREATE_TOPICS,
                CreateTopicsRequest.HIGHEST_VERSION,
                new CreateTopicsRequest().topics(topics).timeoutMs(TIMEOUT_MS),
                CreateTopicsResponse::read,
                TIMEOUT_MS);
        return host.elsewhere()
                .ask(request, _ -> true)
                .thenCompose(answer ->
                        answer.isEmpty() ? here.get() : host.caughtUp().handle((_, _) -> failures(answer.get())));
    }

    private ControllerResult<CreateTopicsResponse> create(MetadataImage image, List<CreatableTopic> topics) {
        return controller.createTopics(
                image, new CreateTopicsRequest().topics(topics), CreateTopicsRequest.HIGHEST_VERSION);
    }

    /// Sets a retriable error, so that clients get the topic once there is space for it.
    private static void noRoom(CreateTopicsResponse response, String why) {
        response.topics().stream()
                .filter(topic -> topic.errorCode() == ErrorCode.NONE.code())
                .forEach(topic ->
                        topic.errorCode(ErrorCode.KAFKA_STORAGE_ERROR.code()).errorMessage(why));
    }

    /// Collects and logs the errors. A topic that a concurrent request has created counts as a success.
    private Map<String, ErrorCode> failures(CreateTopicsResponse response) {
        var failures = new HashMap<String, ErrorCode>();
        for (var topic : response.topics()) {
            ErrorCode error = ErrorCode.of(topic.errorCode());
            if (error != ErrorCode.NONE && error != ErrorCode.TOPIC_ALREADY_EXISTS) {
                failures.put(topic.name(), error);
                refusals.log(topic.name(), error, Objects.requireNonNullElse(topic.errorMessage(), error.message()));
            }
        }
        return failures;
    }
}
