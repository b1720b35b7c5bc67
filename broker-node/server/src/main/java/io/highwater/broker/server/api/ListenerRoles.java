package io.highwater.broker.server.api;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.quorum.RaftRequestHandler;
import java.util.List;

/// Decides which requests a listener serves. As in Apache Kafka, each API's specification assigns it to broker
/// listeners, controller listeners or both.
///
/// @param controllerListeners empty if the controller shares the broker's listeners, which then serve every API
public record ListenerRoles(List<String> controllerListeners) {
    boolean serves(String listener, ApiKey api) {
        return controllerListeners.isEmpty()
                || api.listeners()
                        .contains(
                                controllerListeners.contains(listener)
                                        ? ApiKey.Listener.CONTROLLER
                                        : ApiKey.Listener.BROKER);
    }

    /// Whether the listener serves this request: controller listeners serve the metadata log's fetches, and no
    /// others.
    boolean serves(String listener, Message request) {
        return controllerListeners.isEmpty()
                || !(request instanceof FetchRequest fetch)
                || RaftRequestHandler.isForQuorum(fetch) == controllerListeners.contains(listener);
    }
}
