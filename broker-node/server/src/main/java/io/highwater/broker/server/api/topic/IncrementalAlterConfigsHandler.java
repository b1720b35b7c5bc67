package io.highwater.broker.server.api.topic;

import static io.highwater.broker.core.controller.security.AclOperation.ALTER_CONFIGS;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsResponse;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.DiskFullResponses;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.controller.QuorumController;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles IncrementalAlterConfigs: changes individual topic and broker settings, and this node's log levels.
public final class IncrementalAlterConfigsHandler
        implements Handler<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse> {
    private static final Api<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse> API =
            Api.of(ApiKey.INCREMENTAL_ALTER_CONFIGS, 0, 1, IncrementalAlterConfigsRequest::read);

    private final QuorumController host;
    private final Controller controller;
    private final BrokerLoggers loggers;
    private final LocalFiles files;

    public IncrementalAlterConfigsHandler(
            QuorumController host, Controller controller, BrokerLoggers loggers, LocalFiles files) {
        this.loggers = loggers;
        this.files = files;
        this.host = host;
        this.controller = controller;
    }

    @Override
    public Api<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse> api() {
        return API;
    }

    @Override
    public boolean isForController() {
        return true;
    }

    @Override
    public boolean isForController(IncrementalAlterConfigsRequest request) {
        return !BrokerLoggers.areAllMeant(request);
    }

    /// Checks authorization first, because the response reveals information about this machine's files.
    @Override
    public CompletionStage<Optional<IncrementalAlterConfigsResponse>> screen(
            Call call, IncrementalAlterConfigsRequest request) {
        return call.rights().has(ALTER_CONFIGS)
                ? files.check(call.shard(), request)
                : CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public CompletionStage<IncrementalAlterConfigsResponse> handle(Call call, IncrementalAlterConfigsRequest request) {
        var denied = UnauthorizedEntries.takeOut(
                request.resources(),
                resource -> UnauthorizedEntries.mayChange(
                        call,
                        resource.resourceType(),
                        resource.resourceName(),
                        resource.configs().stream().map(IncrementalAlterConfigsRequest.AlterableConfig::name)),
                resource -> new AlterConfigsResourceResponse()
                        .resourceType(resource.resourceType())
                        .resourceName(resource.resourceName())
                        .errorCode(call.code(UnauthorizedEntries.error(resource.resourceType())))
                        .errorMessage(UnauthorizedEntries.messageOfChange(resource.resourceType())));
        return alter(call, request).thenApply(response -> {
            response.responses().addAll(denied);
            return response;
        });
    }

    private CompletionStage<IncrementalAlterConfigsResponse> alter(Call call, IncrementalAlterConfigsRequest request) {
        // A denied logger change leaves an empty request, which was not forwarded to the controller.
        if (request.resources().isEmpty() || BrokerLoggers.areAllMeant(request)) {
            return CompletableFuture.completedFuture(loggers.alter(request));
        }
        return screen(call, request)
                .thenCompose(refusal -> refusal.isPresent()
                        ? CompletableFuture.completedFuture(refusal.get())
                        : host.decide(
                                image -> controller.incrementalAlterConfigs(image, host.voterIds(), request),
                                DiskFullResponses::incrementalAlterConfigs));
    }
}
