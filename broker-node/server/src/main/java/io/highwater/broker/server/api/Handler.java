package io.highwater.broker.server.api;

import io.highwater.broker.protocol.wire.Message;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles the requests of one API. Keeps no state of its own, runs on the connection's shard, and must not block.
public interface Handler<Q extends Message, R extends Message> {
    Api<Q, R> api();

    /// Starts handling a request; may complete on any shard. The connection sends responses in request order.
    CompletionStage<R> handle(Call call, Q request);

    /// Whether only the active controller can handle this API. Other nodes forward its requests.
    default boolean isForController() {
        return false;
    }

    /// Whether only the active controller can handle this particular request.
    default boolean isForController(Q request) {
        return isForController();
    }

    /// Runs node-local checks before the request is forwarded to the controller. Completes on the call's shard with
    /// an error response, or empty if the checks pass.
    default CompletionStage<Optional<R>> screen(Call call, Q request) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    default boolean expectsResponse(Q request) {
        return true;
    }
}
