package io.highwater.broker.server.api;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.quorum.RaftRequestHandler;
import java.util.List;

/// Which requests a listener serves, as in Apache Kafka: each API says in its specification whether it is the broker's,
/// the controller's or both.
///
/// @param controllerListeners empty when the controller shares the listeners of the broker, which then serve everything
public record ListenerRoles(List<String> controllerListeners) {
    /// Whether the API is served there at all.
    boolean serves(String listener, ApiKey api) {
        return controllerListeners.isEmpty()
                || api.listeners()
                        .contains(
                                controllerListeners.contains(listener)
                                        ? ApiKey.Listener.CONTROLLER
                                        : ApiKey.Listener.BROKER);
    }

    /// Both fetch, but the controller only its own log.
    boolean serves(String listener, Message request) {
        return controllerListeners.isEmpty()
                || !(request instanceof FetchRequest fetch)
                || RaftRequestHandler.isForQuorum(fetch) == controllerListeners.contains(listener);
    }
}
