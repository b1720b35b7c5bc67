package io.highwater.broker.server.api.topic;

import static io.highwater.broker.core.controller.security.AclOperation.DELETE;
import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.DeleteTopicsRequest;
import io.highwater.broker.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.highwater.broker.protocol.message.DeleteTopicsResponse;
import io.highwater.broker.protocol.message.DeleteTopicsResponse.DeletableTopicResult;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.DiskFullResponses;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.controller.QuorumController;
import io.highwater.broker.server.runtime.quota.ClientQuotaManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Handles DeleteTopics, and responds once the topics are no longer usable.
public final class DeleteTopicsHandler implements Handler<DeleteTopicsRequest, DeleteTopicsResponse> {
    private static final Api<DeleteTopicsRequest, DeleteTopicsResponse> API =
            Api.of(ApiKey.DELETE_TOPICS, 1, 6, DeleteTopicsRequest::read);

    /// The first version that can be rejected for exceeding a quota; older clients are only throttled.
    private static final short FIRST_STRICT_VERSION = 5;

    private final QuorumController host;
    private final Controller controller;
    private final ClientQuotaManager quotas;

    public DeleteTopicsHandler(QuorumController host, Controller controller, ClientQuotaManager quotas) {
        this.host = host;
        this.controller = controller;
        this.quotas = quotas;
    }

    @Override
    public Api<DeleteTopicsRequest, DeleteTopicsResponse> api() {
        return API;
    }

    @Override
    public boolean isForController() {
        return true;
    }

    @Override
    public CompletionStage<DeleteTopicsResponse> handle(Call call, DeleteTopicsRequest request) {
        var quota = quotas.mutations(call.client(), call.version() >= FIRST_STRICT_VERSION);
        return host.decide(
                newest -> {
                    MetadataImage image = call.visible(newest);
                    List<DeletableTopicResult> denied = takeOutDenied(call, image, request);
                    var decision = controller.deleteTopics(image, request, call.version(), quota);
                    decision.response().responses().addAll(denied);
                    decision.response().throttleTimeMs(quota.throttleMs());
                    return decision;
                },
                DiskFullResponses::deleteTopics);
    }

    private static List<DeletableTopicResult> takeOutDenied(
            Call call, MetadataImage image, DeleteTopicsRequest request) {
        // A client that may describe a topic is allowed to learn that it does not exist.
        Predicate<String> isAllowed = name -> call.rights().hasByCluster(DELETE, TOPIC, name)
                || (call.may(DESCRIBE, TOPIC, name) && (image.topic(name).isEmpty() || call.may(DELETE, TOPIC, name)));
        Function<DeleteTopicState, Optional<String>> byId =
                topic -> image.topic(topic.topicId()).map(TopicImage::name);
        var denied = new ArrayList<>(UnauthorizedEntries.takeOut(
                request.topicNames(), isAllowed, name -> denial(call).name(name)));
        denied.addAll(UnauthorizedEntries.takeOut(
                request.topics(),
                topic -> Stream.concat(Stream.ofNullable(topic.name()), byId.apply(topic).stream())
                        .allMatch(isAllowed),
                topic -> denial(call)
                        .topicId(topic.topicId())
                        .name(byId.apply(topic)
                                .filter(name -> call.rights().has(DESCRIBE, TOPIC, name))
                                .orElse(topic.name()))));
        return denied;
    }

    private static DeletableTopicResult denial(Call call) {
        ErrorCode error = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        return new DeletableTopicResult().errorCode(call.code(error)).errorMessage(error.message());
    }
}
