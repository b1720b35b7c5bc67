package io.highwater.broker.server.api;

import io.netty.buffer.ByteBuf;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;

/// The network layer's interface to the rest of the broker: turns request frames into replies.
public interface Dispatcher {
    /// Starts to answer one frame, on the shard of the connection. The frame stays valid until the reply is complete;
    /// the caller releases it then. May complete on any shard.
    ///
    /// @throws RefusedRequestException when the connection must be closed instead
    CompletionStage<Reply> dispatch(ClientConnection connection, ByteBuf frame);

    /// Dispatches a frame that may be released early. A request that may wait long and no longer needs its frame
    /// runs `releaseFrame`, on any shard, which invalidates the frame.
    default CompletionStage<Reply> dispatch(ClientConnection connection, ByteBuf frame, Runnable releaseFrame) {
        return dispatch(connection, frame);
    }

    /// While the connection logs in, the size of the largest frame; frames may then be empty and come one at a time.
    default OptionalInt loginFrameBytes() {
        return OptionalInt.empty();
    }

    /// A dispatcher that may release a frame before its reply is ready.
    interface Releasing extends Dispatcher {
        @Override
        CompletionStage<Reply> dispatch(ClientConnection connection, ByteBuf frame, Runnable releaseFrame);

        @Override
        default CompletionStage<Reply> dispatch(ClientConnection connection, ByteBuf frame) {
            return dispatch(connection, frame, () -> {});
        }
    }
}
