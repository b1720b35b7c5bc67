package io.highwater.broker.server.api;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles an API that only reads the committed metadata image.
public record ImageHandler<Q extends Message, R extends Message>(
        Api<Q, R> api, MetadataCache metadata, Reading<Q, R> reading) implements Handler<Q, R> {

    /// Builds the response from the committed metadata image.
    public interface Reading<Q, R> {
        /// Builds the response. Runs on the connection's shard.
        R read(MetadataImage image, Call call, Q request);
    }

    @Override
    public CompletionStage<R> handle(Call call, Q request) {
        return CompletableFuture.completedFuture(reading.read(metadata.image(), call, request));
    }
}
