package io.highwater.broker.server.net;

import io.highwater.broker.server.api.ClientConnection;
import io.highwater.broker.server.api.Dispatcher;
import io.highwater.broker.server.api.RefusedRequestException;
import io.highwater.broker.server.api.Reply;
import io.highwater.broker.server.metrics.NetworkMetrics;
import io.highwater.broker.server.runtime.shard.Shard;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A client connection: splits the input into requests, processes several concurrently, and responds in request order.
/// Reading pauses while too many requests are in flight or the client does not read its responses, which bounds a slow
/// client's memory. It also pauses after a quota violation, and while the requests of all clients use too much memory.
///
/// Thread-safety: none; owned by the event loop of its channel.
@SuppressWarnings("FutureReturnValueIgnored") // Netty reports failures through the channel pipeline
final class Connection extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);
    private static final long ROOM_RETRY_MS = 50;

    /// Requests to start before yielding to other connections. One read may contain thousands of small requests.
    private static final int REQUESTS_PER_TURN = 16;

    /// How long requests are still served after the client has closed its side. A producer with acks=0 closes
    /// without waiting.
    private static final long DRAIN_MS = 5_000;

    /// The interval for recounting unsent bytes, because no event signals that the client has read them.
    private static final long RECOUNT_MS = 500;

    private final ClientConnection client;
    private final Dispatcher dispatcher;
    private final ConnectionSettings settings;
    private final NetworkMetrics metrics;
    private final FrameDecoder frames;
    private final ArrayDeque<Exchange> inOrder = new ArrayDeque<>();
    private final Runnable onClose;
    private final ReplyWriter replies;
    private final MemoryReservation reservation;
    private final BufferAccounting accounting;
    /// The pause after a quota violation.
    private final Pause throttled;
    /// The pause that yields the event loop to other connections.
    private final Pause givingWay;

    private final Pause awaitingRoom;
    private final Pause recount;

    /// Memory of the completed replies that are queued behind earlier requests, in bytes.
    private long readyBytes;

    private boolean serving;
    private boolean servesSoon;
    private boolean hasInputEnded;
    private boolean isDisconnected;
    private boolean closed;
    private long lastActiveMs;
    private Shard.@Nullable Timer idleTimer;

    Connection(
            ClientConnection client,
            Dispatcher dispatcher,
            ConnectionSettings settings,
            NetworkMetrics metrics,
            FrameDecoder frames,
            BufferAccounting accounting,
            Runnable onClose) {
        this.client = client;
        this.dispatcher = dispatcher;
        this.settings = settings;
        this.metrics = metrics;
        this.frames = frames;
        this.onClose = onClose;
        this.replies = new ReplyWriter(metrics);
        this.reservation = new MemoryReservation(client.shard());
        this.accounting = accounting;
        this.recount = new Pause(client.shard());
        this.throttled = new Pause(client.shard());
        this.givingWay = new Pause(client.shard());
        this.awaitingRoom = new Pause(client.shard());
    }

    /// A request, and its reply once it is complete.
    private final class Exchange {
        final ByteBuf frame;
        final RequestMemoryPool.@Nullable Claim claim;

        /// The frame's size as charged to the connection; 0 if a claim on the pool covers it.
        final int heldBytes;

        final AtomicBoolean isReleased = new AtomicBoolean();

        @Nullable
        Reply reply;

        Exchange(ByteBuf frame, RequestMemoryPool.@Nullable Claim claim) {
            this.frame = frame;
            this.claim = claim;
            this.heldBytes = claim == null ? frame.readableBytes() : 0;
            accounting.add(heldBytes);
        }

        /// Releases the request's memory. Idempotent; may be called on any thread.
        void releaseRequest() {
            if (isReleased.getAndSet(true)) {
                return;
            }
            frame.release();
            accounting.add(-heldBytes);
            if (claim != null) {
                claim.release();
            }
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        context.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        lastActiveMs = client.shard().monotonicMs();
        watchIdleness(context, settings.maxIdleMs());
        accounting.begin(
                () -> cutOff(
                        context,
                        "the memory for connections was full, and this connection was the largest of the user that held the most"));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        var bytes = (ByteBuf) message;
        if (closed) {
            bytes.release();
            return;
        }
        lastActiveMs = client.shard().monotonicMs();
        metrics.received(bytes.readableBytes());
        frames.add(bytes);
        serve(context);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (!serving) {
            serve(context);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            hasInputEnded = true;
            serve(context);
            if (!closed) {
                client.shard().schedule(DRAIN_MS, () -> close(context));
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        isDisconnected = true;
        if (closed) {
            finish();
        } else if (hasInputEnded) {
            // Netty closes the channel if a reset follows the end of the input. What was read is still served.
            serve(context);
        } else {
            close(context);
        }
    }

    /// Runs once, when the channel is gone and nothing more is served.
    private void finish() {
        if (idleTimer != null) {
            idleTimer.cancel();
        }
        throttled.cancel();
        awaitingRoom.cancel();
        recount.cancel();
        onClose.run();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause.getCause() instanceof SSLException broken) {
            refuse(context, new FrameViolationException("TLS failed: " + TlsHandshake.reason(broken)));
        } else if (cause instanceof IOException) {
            LOG.atDebug().addKeyValue("connection", client).log("connection lost: {}", cause.getMessage());
        } else {
            LOG.atError().addKeyValue("connection", client).setCause(cause).log("connection failed");
        }
        context.close();
    }

    private void serve(ChannelHandlerContext context) {
        if (closed) {
            return;
        }
        serving = true;
        boolean mayRead = false;
        try {
            for (int served = 0; !closed && mayServe(context) && hasFrame(); served++) {
                if (served < REQUESTS_PER_TURN) {
                    serveOne(context, frames.next());
                } else {
                    givingWay.take(0, () -> serve(context));
                }
            }
            mayRead = !closed && mayServe(context) && hasRoom(context);
        } catch (FrameViolationException e) {
            refuse(context, e);
        } finally {
            serving = false;
        }
        if (hasInputEnded && !frames.hasNext()) {
            close(context);
        }
        if (!closed && !isDisconnected) {
            context.channel().config().setAutoRead(mayRead);
            // Flush last: if the channel becomes writable, the flush re-enters serve(), which resumes reading.
            replies.flush(context);
            count(context);
        }
    }

    private void count(ChannelHandlerContext context) {
        if (closed) {
            return;
        }
        long unsentBytes = replies.unsentBytes(context);
        long bufferBytes = (reservation.hasClaim() ? 0 : frames.bufferBytes()) + readyBytes + unsentBytes;
        if (accounting.count(inOrder.size(), bufferBytes) && unsentBytes > 0 && !recount.isOn()) {
            recount.take(RECOUNT_MS, () -> count(context));
        }
    }

    private boolean hasFrame() {
        frames.expect(dispatcher.loginFrameBytes());
        return frames.hasNext();
    }

    /// Whether there is memory to read the rest of the current request. If not, schedules a retry.
    private boolean hasRoom(ChannelHandlerContext context) throws FrameViolationException {
        boolean isAdmitted = reservation.admits(
                accounting.largeRequests(),
                frames,
                () -> cutOff(context, "its unfinished request held memory for which others waited"));
        if (!isAdmitted && !awaitingRoom.isOn()) {
            awaitingRoom.take(ROOM_RETRY_MS, () -> serve(context));
        }
        return isAdmitted;
    }

    private void cutOff(ChannelHandlerContext context, String reason) {
        if (!closed) {
            refuse(context, new FrameViolationException(reason));
        }
    }

    private boolean mayServe(ChannelHandlerContext context) {
        return !throttled.isOn()
                && !givingWay.isOn()
                && inOrder.size() < (dispatcher.loginFrameBytes().isPresent() ? 1 : settings.maxRequestsInFlight())
                && (isDisconnected || context.channel().isWritable())
                && (inOrder.isEmpty() || !accounting.shouldWait());
    }

    private void serveOne(ChannelHandlerContext context, ByteBuf frame) {
        var exchange = new Exchange(frame, reservation.finish());
        CompletionStage<Reply> reply;
        try {
            reply = dispatcher.dispatch(client, frame, exchange::releaseRequest);
        } catch (RuntimeException e) {
            exchange.releaseRequest();
            giveUp(context, e);
            return;
        }
        inOrder.addLast(exchange);
        reply.whenComplete((value, error) -> client.shard().run(() -> complete(context, exchange, value, error)));
    }

    private void complete(
            ChannelHandlerContext context, Exchange exchange, @Nullable Reply reply, @Nullable Throwable error) {
        exchange.releaseRequest();
        if (reply == null) {
            giveUp(context, error);
            return;
        }
        if (closed) {
            reply.release();
            return;
        }
        exchange.reply = reply;
        readyBytes += reply.bytesInMemory();
        writeWhatIsReady(context);
        if (!inOrder.isEmpty()) {
            count(context);
        }
        if (serving || closed || servesSoon) {
            return;
        }
        if (inOrder.isEmpty()) {
            serve(context);
            return;
        }
        // One fsync or follower fetch completes several requests. Defer the flush, so that they share a write.
        servesSoon = true;
        context.executor().execute(() -> {
            servesSoon = false;
            serve(context);
        });
    }

    private void writeWhatIsReady(ChannelHandlerContext context) {
        Reply reply = nextReply();
        while (reply != null) {
            inOrder.removeFirst();
            readyBytes -= reply.bytesInMemory();
            if (isDisconnected) {
                reply.release();
            } else {
                replies.write(context, reply);
            }
            if (reply.throttleMs() > 0) {
                throttled.take(reply.throttleMs(), () -> {
                    lastActiveMs = client.shard().monotonicMs();
                    serve(context);
                });
            }
            if (reply.isLast()) {
                close(context);
            }
            reply = nextReply();
        }
    }

    /// Returns the oldest request's reply, or null if it is not ready.
    private @Nullable Reply nextReply() {
        Exchange head = inOrder.peekFirst();
        return head == null ? null : head.reply;
    }

    private void giveUp(ChannelHandlerContext context, @Nullable Throwable error) {
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        if (cause instanceof RefusedRequestException refused) {
            if (!closed) {
                refuse(context, refused);
            }
        } else {
            LOG.atError().addKeyValue("connection", client).setCause(cause).log("a request failed");
            close(context);
        }
    }

    private void refuse(ChannelHandlerContext context, Exception reason) {
        metrics.refused();
        LOG.atWarn()
                .addKeyValue("connection", client.address().getHostAddress())
                .addKeyValue("listener", client.listener())
                .log("connection closed: {}", reason.getMessage());
        close(context);
    }

    /// Closes the connection. Responses that are already written are flushed; the rest are dropped.
    private void close(ChannelHandlerContext context) {
        if (!closed) {
            closed = true;
            dropWaiting();
            if (isDisconnected) {
                finish();
            } else {
                context.flush();
                context.close();
            }
        }
    }

    /// Releases unprocessed input, and replies that are queued behind one that will never be sent.
    private void dropWaiting() {
        frames.close();
        reservation.release();
        accounting.close();
        for (Exchange exchange : inOrder) {
            if (exchange.reply != null) {
                exchange.reply.release();
            }
        }
        inOrder.clear();
    }

    private void watchIdleness(ChannelHandlerContext context, long delayMs) {
        if (delayMs < 0) {
            return;
        }
        idleTimer = client.shard().schedule(delayMs, () -> {
            long silentMs = client.shard().monotonicMs() - lastActiveMs;
            if (closed || !context.channel().isActive()) {
                return;
            }
            if (silentMs >= settings.maxIdleMs() && inOrder.isEmpty() && !throttled.isOn()) {
                LOG.atDebug().addKeyValue("connection", client).log("closed an idle connection");
                close(context);
            } else {
                watchIdleness(context, Math.max(1, settings.maxIdleMs() - silentMs));
            }
        });
    }
}
