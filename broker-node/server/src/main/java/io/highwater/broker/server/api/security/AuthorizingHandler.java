package io.highwater.broker.server.api.security;

import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Wraps a handler on a secured node, and passes it only the requests that [RequestAuthorization] allows.
public record AuthorizingHandler<Q extends Message, R extends Message>(Handler<Q, R> handler) implements Handler<Q, R> {
    @Override
    public Api<Q, R> api() {
        return handler.api();
    }

    @Override
    public CompletionStage<R> handle(Call call, Q request) {
        R refusal = refusal(call, request);
        return refusal == null ? handler.handle(call, request) : CompletableFuture.completedFuture(refusal);
    }

    @Override
    public CompletionStage<Optional<R>> screen(Call call, Q request) {
        R refusal = refusal(call, request);
        return refusal == null
                ? handler.screen(call, request)
                : CompletableFuture.completedFuture(Optional.of(refusal));
    }

    @SuppressWarnings("unchecked") // each request type is mapped to its own response type
    private @Nullable R refusal(Call call, Q request) {
        return (R) new RequestAuthorization(call).refusal(request);
    }

    @Override
    public boolean isForController() {
        return handler.isForController();
    }

    @Override
    public boolean isForController(Q request) {
        return handler.isForController(request);
    }

    @Override
    public boolean expectsResponse(Q request) {
        return handler.expectsResponse(request);
    }
}
