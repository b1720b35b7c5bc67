package io.highwater.broker.server.api.topic;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.AlterConfigsRequest;
import io.highwater.broker.protocol.message.AlterConfigsResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.DiskFullResponses;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.controller.QuorumController;
import java.util.concurrent.CompletionStage;

/// Handles AlterConfigs, with which older clients replace the whole configuration of a topic or broker.
public final class AlterConfigsHandler implements Handler<AlterConfigsRequest, AlterConfigsResponse> {
    private static final Api<AlterConfigsRequest, AlterConfigsResponse> API =
            Api.of(ApiKey.ALTER_CONFIGS, 0, 2, AlterConfigsRequest::read);

    private final QuorumController host;
    private final Controller controller;

    public AlterConfigsHandler(QuorumController host, Controller controller) {
        this.host = host;
        this.controller = controller;
    }

    @Override
    public Api<AlterConfigsRequest, AlterConfigsResponse> api() {
        return API;
    }

    @Override
    public boolean isForController() {
        return true;
    }

    @Override
    public CompletionStage<AlterConfigsResponse> handle(Call call, AlterConfigsRequest request) {
        var denied = UnauthorizedEntries.takeOut(
                request.resources(),
                resource -> UnauthorizedEntries.mayChange(
                        call,
                        resource.resourceType(),
                        resource.resourceName(),
                        resource.configs().stream().map(AlterConfigsRequest.AlterableConfig::name)),
                resource -> new AlterConfigsResponse.AlterConfigsResourceResponse()
                        .resourceType(resource.resourceType())
                        .resourceName(resource.resourceName())
                        .errorCode(call.code(UnauthorizedEntries.error(resource.resourceType())))
                        .errorMessage(UnauthorizedEntries.messageOfChange(resource.resourceType())));
        return host.decide(
                        image -> controller.alterConfigs(image, host.voterIds(), request),
                        DiskFullResponses::alterConfigs)
                .thenApply(response -> {
                    response.responses().addAll(denied);
                    return response;
                });
    }
}
