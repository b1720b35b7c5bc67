package io.highwater.broker.server.api;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.controller.QuorumController;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/// Handles an API that consists of one controller operation. Responds once the operation's records are committed and
/// applied on this node.
///
/// @param noRoom sets the errors in the response if the disk is full; see [DiskFullResponses]
public record DecisionHandler<Q extends Message, R extends Message>(
        Api<Q, R> api, QuorumController host, Decision<Q, R> decision, BiConsumer<R, String> noRoom)
        implements Handler<Q, R> {

    /// Computes the controller's records and response from the latest metadata image.
    public interface Decision<Q, R> {
        /// Computes the metadata records and the response. Runs on the controller's shard.
        ControllerResult<R> decide(MetadataImage image, Call call, Q request);
    }

    @Override
    public boolean isForController() {
        return true;
    }

    @Override
    public CompletionStage<R> handle(Call call, Q request) {
        return host.decide(image -> decision.decide(image, call, request), noRoom);
    }
}
