package io.highwater.broker.server.api.cluster;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest;
import io.highwater.broker.protocol.message.BrokerHeartbeatResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.controller.ActiveControllerTasks;
import java.util.concurrent.CompletionStage;

/// Handles BrokerHeartbeat: renews the broker's session and watches the connection that the heartbeat arrived on.
public record BrokerHeartbeatHandler(ActiveControllerTasks controllerTasks)
        implements Handler<BrokerHeartbeatRequest, BrokerHeartbeatResponse> {
    private static final Api<BrokerHeartbeatRequest, BrokerHeartbeatResponse> API =
            Api.of(ApiKey.BROKER_HEARTBEAT, 0, 2, BrokerHeartbeatRequest::read);

    @Override
    public Api<BrokerHeartbeatRequest, BrokerHeartbeatResponse> api() {
        return API;
    }

    @Override
    public boolean isForController() {
        return true;
    }

    @Override
    public CompletionStage<BrokerHeartbeatResponse> handle(Call call, BrokerHeartbeatRequest request) {
        return controllerTasks.heartbeat(
                request, call.connection().id(), call.connection().closed());
    }
}
