package io.highwater.broker.simulation;

import io.highwater.broker.server.api.ClientConnection;
import io.highwater.broker.server.api.Dispatcher;
import io.highwater.broker.server.api.RefusedRequestException;
import io.highwater.broker.server.api.Reply;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// The broker's end of a simulated connection. Like the real one, it dispatches frames on the connection's shard, and
/// sends the replies in request order.
final class ServerConnection implements SimulatedNetwork.Listener {
    private static final int SIZE_BYTES = 4;

    private final ClientConnection client;
    private final Dispatcher dispatcher;
    private final SimulatedNetwork.End end;
    private final ProcessIncarnation incarnation;
    private final ArrayDeque<Exchange> inOrder = new ArrayDeque<>();
    private boolean closed;

    /// A request, and its reply once it is complete.
    private static final class Exchange {
        private byte @Nullable [] reply;
    }

    ServerConnection(
            ClientConnection client, Dispatcher dispatcher, SimulatedNetwork.End end, ProcessIncarnation incarnation) {
        this.client = client;
        this.dispatcher = dispatcher;
        this.end = end;
        this.incarnation = incarnation;
    }

    @Override
    public void received(byte[] bytes) {
        client.shard().execute(() -> serve(Unpooled.wrappedBuffer(bytes, SIZE_BYTES, bytes.length - SIZE_BYTES)));
    }

    @Override
    public void broken() {
        client.shard().execute(() -> closed = true);
    }

    private void serve(ByteBuf frame) {
        if (closed) {
            return;
        }
        var exchange = new Exchange();
        try {
            var reply = dispatcher.dispatch(client, frame);
            inOrder.addLast(exchange);
            reply.whenComplete((value, error) -> client.shard().run(() -> complete(exchange, value, error)));
        } catch (RefusedRequestException _) {
            close();
        }
    }

    private void complete(Exchange exchange, @Nullable Reply reply, @Nullable Throwable error) {
        if (reply == null) {
            Throwable cause =
                    error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
            close();
            if (!(cause instanceof RefusedRequestException) && !incarnation.isOver()) {
                throw new IllegalStateException("a request failed", cause);
            }
            return;
        }
        ByteBuf whole = reply.gather();
        if (whole.isReadable() && whole.getInt(0) > whole.readableBytes() - SIZE_BYTES) {
            // The log was truncated after the read. On a real socket, this closes the connection.
            close();
            return;
        }
        exchange.reply = ByteBufUtil.getBytes(whole);
        Exchange head = inOrder.peekFirst();
        while (head != null && head.reply != null) {
            inOrder.removeFirst();
            if (head.reply.length > 0 && !closed && !incarnation.isOver()) {
                end.send(head.reply);
            }
            head = inOrder.peekFirst();
        }
    }

    private void close() {
        if (!closed) {
            closed = true;
            if (!incarnation.isOver()) {
                end.close();
            }
        }
    }
}
