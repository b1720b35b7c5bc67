package io.highwater.broker.server.api;

import io.highwater.broker.protocol.wire.Message;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles the requests of one API. Keeps no state of its own, runs on the connection's shard, and must not block.
public interface Handler<Q extends Message, R extends Message> {
    /// The API and versions answered here.
    Api<Q, R> api();

    /// Starts the request; the connection sends responses in the order the requests arrived. May complete on any shard.
    CompletionStage<R> handle(Call call, Q request);

    /// Whether only the active controller can answer; the request is passed on when that is another node.
    default boolean isForController() {
        return false;
    }

    /// Whether only the active controller can answer this request, where that depends on it.
    default boolean isForController(Q request) {
        return isForController();
    }

    /// Checks what only this node can check, before the request is passed on to the controller. Completes on the shard
    /// of the call, with a refusal or empty.
    default CompletionStage<Optional<R>> screen(Call call, Q request) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /// Whether the client waits for a response at all.
    default boolean expectsResponse(Q request) {
        return true;
    }
}
