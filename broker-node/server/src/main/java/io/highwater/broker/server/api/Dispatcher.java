package io.highwater.broker.server.api;

import io.netty.buffer.ByteBuf;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;

/// The network layer's interface to the rest of the broker: turns request frames into replies.
public interface Dispatcher {
    /// Starts handling a frame, on the connection's shard. The frame stays valid until the reply completes; the
    /// caller then releases it. May complete on any shard.
    ///
    /// @throws RefusedRequestException if the connection must be closed instead
    CompletionStage<Reply> dispatch(ClientConnection connection, ByteBuf frame);

    /// Dispatches a frame that may be released early. A request that may wait long and no longer needs its frame
    /// runs `releaseFrame`, on any shard, which invalidates the frame.
    default CompletionStage<Reply> dispatch(ClientConnection connection, ByteBuf frame, Runnable releaseFrame) {
        return dispatch(connection, frame);
    }

    /// Returns the maximum frame size during login, when frames may be empty and are handled one at a time.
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
