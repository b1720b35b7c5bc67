package io.highwater.broker.server.api.topic;

import static io.highwater.broker.core.controller.security.AclOperation.CREATE;
import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE_CONFIGS;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.CreateTopicsResponse;
import io.highwater.broker.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.DiskFullResponses;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.controller.QuorumController;
import io.highwater.broker.server.runtime.quota.ClientQuotaManager;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Handles CreateTopics, and responds once the topics are usable.
public final class CreateTopicsHandler implements Handler<CreateTopicsRequest, CreateTopicsResponse> {
    private static final Api<CreateTopicsRequest, CreateTopicsResponse> API =
            Api.of(ApiKey.CREATE_TOPICS, 2, 7, CreateTopicsRequest::read);

    /// The first version that can be rejected for exceeding a quota; older clients are only throttled.
    private static final short FIRST_STRICT_VERSION = 6;

    private final QuorumController host;
    private final Controller controller;
    private final ClientQuotaManager quotas;

    public CreateTopicsHandler(QuorumController host, Controller controller, ClientQuotaManager quotas) {
        this.host = host;
        this.controller = controller;
        this.quotas = quotas;
    }

    @Override
    public Api<CreateTopicsRequest, CreateTopicsResponse> api() {
        return API;
    }

    @Override
    public boolean isForController() {
        return true;
    }

    @Override
    public CompletionStage<CreateTopicsResponse> handle(Call call, CreateTopicsRequest request) {
        var quota = quotas.mutations(call.client(), call.version() >= FIRST_STRICT_VERSION);
        var denied = UnauthorizedEntries.takeOut(
                request.topics(),
                topic -> call.rights().hasByCluster(CREATE, TOPIC, topic.name())
                        || call.may(CREATE, TOPIC, topic.name()),
                topic -> new CreatableTopicResult()
                        .name(topic.name())
                        .errorCode(call.code(ErrorCode.TOPIC_AUTHORIZATION_FAILED))
                        .errorMessage("Authorization failed."));
        return host.decide(
                image -> {
                    var decision = controller.createTopics(image, request, call.version(), quota);
                    decision.response().topics().forEach(topic -> hideSettings(call, topic));
                    decision.response().topics().addAll(denied);
                    decision.response().throttleTimeMs(quota.throttleMs());
                    return decision;
                },
                DiskFullResponses::createTopics);
    }

    private static void hideSettings(Call call, CreatableTopicResult topic) {
        if (topic.errorCode() == ErrorCode.NONE.code() && !call.rights().has(DESCRIBE_CONFIGS, TOPIC, topic.name())) {
            topic.topicConfigErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                    .configs(List.of())
                    .numPartitions(-1)
                    .replicationFactor((short) -1);
        }
    }
}
