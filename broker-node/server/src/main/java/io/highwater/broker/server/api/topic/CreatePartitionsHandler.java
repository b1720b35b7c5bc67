package io.highwater.broker.server.api.topic;

import static io.highwater.broker.core.controller.security.AclOperation.ALTER;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.CreatePartitionsRequest;
import io.highwater.broker.protocol.message.CreatePartitionsResponse;
import io.highwater.broker.protocol.message.CreatePartitionsResponse.CreatePartitionsTopicResult;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.DiskFullResponses;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.controller.QuorumController;
import io.highwater.broker.server.runtime.quota.ClientQuotaManager;
import java.util.concurrent.CompletionStage;

/// Handles CreatePartitions, and responds once the new partitions are usable.
public final class CreatePartitionsHandler implements Handler<CreatePartitionsRequest, CreatePartitionsResponse> {
    private static final Api<CreatePartitionsRequest, CreatePartitionsResponse> API =
            Api.of(ApiKey.CREATE_PARTITIONS, 0, 3, CreatePartitionsRequest::read);

    /// The first version that can be rejected for exceeding a quota; older clients are only throttled.
    private static final short FIRST_STRICT_VERSION = 3;

    private final QuorumController host;
    private final Controller controller;
    private final ClientQuotaManager quotas;

    public CreatePartitionsHandler(QuorumController host, Controller controller, ClientQuotaManager quotas) {
        this.host = host;
        this.controller = controller;
        this.quotas = quotas;
    }

    @Override
    public Api<CreatePartitionsRequest, CreatePartitionsResponse> api() {
        return API;
    }

    @Override
    public boolean isForController() {
        return true;
    }

    @Override
    public CompletionStage<CreatePartitionsResponse> handle(Call call, CreatePartitionsRequest request) {
        var quota = quotas.mutations(call.client(), call.version() >= FIRST_STRICT_VERSION);
        var denied = UnauthorizedEntries.takeOut(
                request.topics(),
                topic -> call.may(ALTER, TOPIC, topic.name()),
                topic -> new CreatePartitionsTopicResult()
                        .name(topic.name())
                        .errorCode(call.code(ErrorCode.TOPIC_AUTHORIZATION_FAILED)));
        return host.decide(
                image -> {
                    var decision = controller.createPartitions(image, request, quota);
                    decision.response().results().addAll(denied);
                    decision.response().throttleTimeMs(quota.throttleMs());
                    return decision;
                },
                DiskFullResponses::createPartitions);
    }
}
