package io.highwater.broker.server.api.cluster;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.BrokerRegistrationRequest;
import io.highwater.broker.protocol.message.BrokerRegistrationResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.controller.ActiveControllerTasks;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles BrokerRegistration: registers a broker if its cluster id matches.
public record BrokerRegistrationHandler(ActiveControllerTasks controllerTasks, String clusterId)
        implements Handler<BrokerRegistrationRequest, BrokerRegistrationResponse> {
    private static final Api<BrokerRegistrationRequest, BrokerRegistrationResponse> API =
            Api.of(ApiKey.BROKER_REGISTRATION, 0, 4, BrokerRegistrationRequest::read);

    @Override
    public Api<BrokerRegistrationRequest, BrokerRegistrationResponse> api() {
        return API;
    }

    @Override
    public boolean isForController() {
        return true;
    }

    @Override
    public CompletionStage<BrokerRegistrationResponse> handle(Call call, BrokerRegistrationRequest request) {
        return request.clusterId().equals(clusterId)
                ? controllerTasks.register(request)
                : CompletableFuture.completedFuture(
                        new BrokerRegistrationResponse().errorCode(call.code(ErrorCode.INCONSISTENT_CLUSTER_ID)));
    }
}
