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
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/// Creates missing topics: those that clients ask for, where that is allowed, and the broker's own.
public final class AutoTopicCreationManager {
    private static final int TIMEOUT_MS = 10_000;

    private final QuorumController host;
    private final Controller controller;
    private final boolean allowed;
    private final MetadataCache metadata;
    private final List<CreatableTopic> internalTopics;
    private final Function<String, CreatableTopic> ordinaryTopic;

    /// @param allowed        whether asking for a topic creates it; the broker's own topics are always made
    /// @param internalTopics how the broker's own topics look
    public AutoTopicCreationManager(
            QuorumController host,
            Controller controller,
            MetadataCache metadata,
            boolean allowed,
            List<CreatableTopic> internalTopics,
            Function<String, CreatableTopic> ordinaryTopic) {
        this.ordinaryTopic = ordinaryTopic;
        this.host = host;
        this.controller = controller;
        this.allowed = allowed;
        this.metadata = metadata;
        this.internalTopics = List.copyOf(internalTopics);
    }

    /// Whether asking for a topic creates it.
    public boolean isAllowed() {
        return allowed;
    }

    /// As [#onDemand], for one topic that is mostly there.
    public CompletionStage<Map<String, ErrorCode>> ensure(String name) {
        return metadata.partitionCount(name) > 0
                ? CompletableFuture.completedFuture(Map.of())
                : onDemand(List.of(name));
    }

    /// Makes the topics and completes, when they can be used, with those that could not be made.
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

    /// Makes a topic that the broker itself needs. Completes with the reason why it is not there, or `NONE`.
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
                        .thenApply(AutoTopicCreationManager::failures)
                : elsewhere(() -> create(topics), topics);
    }

    /// @param here does the same when this node has become the active controller meanwhile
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
                .thenCompose(answer -> answer.isEmpty()
                        ? here.get()
                        : host.caughtUp().handle((_, _) -> failures(errors(answer.get()))));
    }

    private static Map<String, ErrorCode> errors(CreateTopicsResponse response) {
        var errors = new HashMap<String, ErrorCode>();
        response.topics().forEach(topic -> errors.put(topic.name(), ErrorCode.of(topic.errorCode())));
        return errors;
    }

    private ControllerResult<Map<String, ErrorCode>> create(MetadataImage image, List<CreatableTopic> topics) {
        var request = new CreateTopicsRequest().topics(topics);
        var created = controller.createTopics(image, request, CreateTopicsRequest.HIGHEST_VERSION);
        return new ControllerResult<>(created.records(), errors(created.response()));
    }

    /// Clients ask again after this error, and so find the topic once there is room for it.
    private static void noRoom(Map<String, ErrorCode> errors, String why) {
        errors.replaceAll((_, error) -> error == ErrorCode.NONE ? ErrorCode.KAFKA_STORAGE_ERROR : error);
    }

    /// Another request may have been faster; the topic exists, and that is all that is needed.
    private static Map<String, ErrorCode> failures(Map<String, ErrorCode> errors) {
        var failures = new HashMap<>(errors);
        failures.values().removeIf(error -> error == ErrorCode.NONE || error == ErrorCode.TOPIC_ALREADY_EXISTS);
        return failures;
    }
}
