package io.highwater.broker.server.api;

import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.controller.MetadataFullException;
import io.highwater.broker.server.runtime.controller.NotControllerException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Rejects a node's controller request instead of forwarding it. The sender locates the controller itself; responses
/// are ordered per connection, so a forwarded request would block Vote requests and prevent an election.
///
/// @param refusal creates the response for an error code
public record UnforwardedHandler<Q extends Message, R extends Message>(
        Handler<Q, R> handler, Function<Short, R> refusal) implements Handler<Q, R> {
    @Override
    public Api<Q, R> api() {
        return handler.api();
    }

    @Override
    public CompletionStage<R> handle(Call call, Q request) {
        return handler.handle(call, request).exceptionally(error -> {
            Throwable cause =
                    error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
            if (cause instanceof NotControllerException) {
                return refusal.apply(ErrorCode.NOT_CONTROLLER.code());
            }
            if (cause instanceof DiskFullException || cause instanceof MetadataFullException) {
                return refusal.apply(ErrorCode.KAFKA_STORAGE_ERROR.code());
            }
            throw new CompletionException(cause);
        });
    }
}
