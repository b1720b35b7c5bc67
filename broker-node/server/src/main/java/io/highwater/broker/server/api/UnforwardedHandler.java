package io.highwater.broker.server.api;

import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.controller.MetadataFullException;
import io.highwater.broker.server.runtime.controller.NotControllerException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// What a node asks the active controller is never passed on when it reaches another one: the node finds the controller
/// by itself, and answers of a connection come in order, so that votes would wait behind it and no controller be found.
///
/// @param refusal the response with an error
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
