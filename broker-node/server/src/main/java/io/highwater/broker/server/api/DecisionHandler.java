package io.highwater.broker.server.api;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.controller.QuorumController;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/// Answers an API that is nothing but a decision of the controller; answered when the decision is committed and in
/// force here.
///
/// @param noRoom refuses in the response what the disk has no room for; see [DiskFullResponses]
public record DecisionHandler<Q extends Message, R extends Message>(
        Api<Q, R> api, QuorumController host, Decision<Q, R> decision, BiConsumer<R, String> noRoom)
        implements Handler<Q, R> {

    /// What the controller decides on the newest image.
    public interface Decision<Q, R> {
        /// On the controller's shard.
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
