package io.highwater.broker.server.api;

import io.highwater.broker.protocol.wire.Message;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Handles an API by delegating the whole request to an asynchronous function.
public record StageHandler<Q extends Message, R extends Message>(
        Api<Q, R> api, boolean isForController, Function<Q, CompletionStage<R>> answering) implements Handler<Q, R> {
    /// Creates a handler whose requests are never forwarded to the controller.
    public StageHandler(Api<Q, R> api, Function<Q, CompletionStage<R>> answering) {
        this(api, false, answering);
    }

    @Override
    public CompletionStage<R> handle(Call call, Q request) {
        return answering.apply(request);
    }
}
