package io.highwater.broker.server.api;

import io.netty.buffer.ByteBuf;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The request handlers of this broker, by API key.
public final class Handlers {
    private static final int SLOTS = 128;

    /// The size of the API key, version and correlation id.
    private static final int MIN_FRAME_BYTES = 8;

    private final @Nullable Handler<?, ?>[] byKey = new Handler<?, ?>[SLOTS];
    private final List<Api<?, ?>> apis;

    public Handlers(Collection<Handler<?, ?>> handlers) {
        handlers.forEach(handler -> byKey[handler.api().key().id()] = handler);
        apis = handlers.stream().<Api<?, ?>>map(Handler::api).toList();
    }

    @Nullable
    Handler<?, ?> find(short key) {
        return key >= 0 && key < SLOTS ? byKey[key] : null;
    }

    /// Whether another node may forward this request for its client.
    boolean isForwardable(ByteBuf frame) {
        Handler<?, ?> handler =
                frame.readableBytes() < MIN_FRAME_BYTES ? null : find(frame.getShort(frame.readerIndex()));
        return handler != null && handler.isForController();
    }

    /// Returns the served APIs, in no particular order.
    List<Api<?, ?>> apis() {
        return apis;
    }
}
