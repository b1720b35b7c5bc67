package io.highwater.broker.server.net;

import io.highwater.broker.protocol.message.RequestHeader;
import io.highwater.broker.protocol.message.ResponseHeader;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.protocol.wire.MalformedMessageException;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.protocol.wire.MessageWriter;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.peer.PeerUnavailableException;
import io.highwater.broker.server.runtime.shard.Alarm;
import io.highwater.broker.server.runtime.shard.Shard;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/// A connection to another node, which pipelines requests and receives the responses in order. The first error closes
/// it and fails all pending requests; the next request opens a new connection.
///
/// Thread-safety: none; owned by the requesting shard.
@SuppressWarnings("FutureReturnValueIgnored") // Netty reports failures through the channel pipeline
final class PeerConnection extends ChannelInboundHandlerAdapter {
    private static final int SIZE_BYTES = 4;
    private static final int INITIAL_REQUEST_BYTES = 256;

    private final Peer peer;
    private final Shard shard;
    private final String clientId;

    private final FrameDecoder frames;
    private final Alarm alarm;
    private final Ending onEnd;
    /// Receives the reason for a TLS or SASL failure, which persists until an operator acts.
    private final Consumer<String> onRefusal;

    private final ArrayDeque<InFlightRequest<?>> unanswered = new ArrayDeque<>();
    /// Requests that are queued until the connection is established and authenticated.
    private final ArrayDeque<InFlightRequest<?>> unsent = new ArrayDeque<>();
    private final Credentials credentials;
    private boolean isReady;
    /// Whether the connection has ever been ready for requests.
    private boolean hasServed;
    private long logInAgainAtMs = Long.MAX_VALUE;

    private @Nullable ChannelHandlerContext established;
    private int questions;
    private boolean ended;

    /// Callback for a connection that is no longer usable.
    interface Ending {
        /// @param broke whether the connection was established, and this node did not close it
        void ended(PeerConnection connection, boolean broke);
    }

    private record InFlightRequest<R extends Message>(
            int correlationId,
            PeerRequest<R> request,
            List<ByteBuf> bytes,
            CompletableFuture<R> answer,
            long deadlineMs) {}

    PeerConnection(
            Peer peer,
            Shard shard,
            String clientId,
            int maxAnswerBytes,
            Credentials credentials,
            Ending onEnd,
            Consumer<String> onRefusal) {
        this.credentials = credentials;
        this.onRefusal = onRefusal;
        this.peer = peer;
        this.shard = shard;
        this.clientId = clientId;

        this.frames = new FrameDecoder(maxAnswerBytes, RecyclingAllocator.SHARED);
        this.onEnd = onEnd;
        this.alarm = new Alarm(shard, this::checkDeadlines);
    }

    /// Returns the number of requests without a response, including unsent ones.
    int unanswered() {
        return unanswered.size() + unsent.size();
    }

    <R extends Message> CompletionStage<R> ask(PeerRequest<R> request) {
        if (isReady && shard.monotonicMs() >= logInAgainAtMs) {
            logIn();
        }
        InFlightRequest<R> question = question(request);
        if (isReady) {
            send(question);
        } else if (ended) {
            drop(question, new PeerUnavailableException(peer, "cannot be reached"));
        } else {
            unsent.addLast(question);
        }
        return question.answer();
    }

    /// Sends a SASL request immediately, ahead of the requests that wait for authentication.
    <R extends Message> CompletionStage<R> askAtOnce(PeerRequest<R> request) {
        if (ended) {
            return CompletableFuture.failedFuture(new PeerUnavailableException(peer, "closed the connection"));
        }
        InFlightRequest<R> question = question(request);
        send(question);
        return question.answer();
    }

    private <R extends Message> InFlightRequest<R> question(PeerRequest<R> request) {
        int correlationId = questions++;
        var answer = new CompletableFuture<R>();
        List<ByteBuf> bytes = encode(request, correlationId);
        long deadlineMs = shard.monotonicMs() + request.timeoutMs();
        alarm.ringBy(deadlineMs);
        return new InFlightRequest<>(correlationId, request, bytes, answer, deadlineMs);
    }

    private void checkDeadlines() {
        Stream.concat(unanswered.stream(), unsent.stream())
                .min(Comparator.comparingLong(InFlightRequest::deadlineMs))
                .ifPresent(first -> {
                    if (first.deadlineMs() > shard.monotonicMs()) {
                        alarm.ringBy(first.deadlineMs());
                    } else {
                        fail("did not answer %s within %s ms"
                                .formatted(
                                        first.request().key(), first.request().timeoutMs()));
                    }
                });
    }

    private List<ByteBuf> encode(PeerRequest<?> request, int correlationId) {
        var writer = new MessageWriter(ByteBufAllocator.DEFAULT.buffer(INITIAL_REQUEST_BYTES));
        try {
            writer.writeInt(0);
            new RequestHeader()
                    .requestApiKey(request.key().id())
                    .requestApiVersion(request.version())
                    .correlationId(correlationId)
                    .clientId(clientId)
                    .write(writer, request.key().requestHeaderVersion(request.version()));
            request.body().write(writer, request.version());
            writer.setInt(0, writer.size() - SIZE_BYTES);
        } catch (RuntimeException e) {
            writer.release();
            throw e;
        }
        var bytes = new ArrayList<ByteBuf>(1);
        for (Object part : writer.parts()) {
            bytes.add(part instanceof BufferRecords(ByteBuf records) ? records.retainedDuplicate() : (ByteBuf) part);
        }
        return bytes;
    }

    private void send(InFlightRequest<?> question) {
        ChannelHandlerContext context = Objects.requireNonNull(established);
        unanswered.addLast(question);
        for (ByteBuf part : question.bytes()) {
            context.write(part, context.voidPromise());
        }
        context.flush();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (ended) {
            context.close();
            return;
        }
        established = context;
        logIn();
    }

    private void logIn() {
        isReady = false;
        credentials
                .login()
                .map(login -> new SaslClientAuthenticator(login, shard, this).run(peer.host()))
                .orElseGet(() -> CompletableFuture.completedFuture(0L))
                .whenComplete((lifetimeMs, error) -> {
                    if (error == null) {
                        ready(lifetimeMs);
                    } else {
                        refused("does not let this node log in: " + TlsHandshake.reason(error));
                    }
                });
    }

    private void ready(long lifetimeMs) {
        logInAgainAtMs = lifetimeMs == 0 ? Long.MAX_VALUE : shard.monotonicMs() + lifetimeMs / 4 * 3;
        isReady = !ended;
        hasServed = true;
        while (!unsent.isEmpty()) {
            send(unsent.removeFirst());
        }
    }

    private void refused(String reason) {
        if (!ended) {
            onRefusal.accept(reason);
            fail(reason);
        }
    }

    private static void drop(InFlightRequest<?> question, PeerUnavailableException reason) {
        question.bytes().forEach(ByteBuf::release);
        question.answer().completeExceptionally(reason);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        var bytes = (ByteBuf) message;
        if (ended) {
            bytes.release();
            return;
        }
        frames.add(bytes);
        try {
            while (!ended && frames.hasNext()) {
                ByteBuf frame = frames.next();
                try {
                    answer(unanswered.peekFirst(), frame);
                } finally {
                    frame.release();
                }
            }
        } catch (FrameViolationException | MalformedMessageException e) {
            fail("sent a malformed response: %s".formatted(e.getMessage()));
        }
    }

    private <R extends Message> void answer(@Nullable InFlightRequest<R> question, ByteBuf frame) {
        if (question == null) {
            throw new MalformedMessageException("an answer without a request");
        }
        PeerRequest<R> request = question.request();
        var reader = new MessageReader(frame);
        var header = ResponseHeader.read(reader, request.key().responseHeaderVersion(request.version()));
        if (header.correlationId() != question.correlationId()) {
            throw new MalformedMessageException(
                    "answer %s instead of %s".formatted(header.correlationId(), question.correlationId()));
        }
        R body = request.reader().apply(reader, request.version());
        unanswered.removeFirst();
        // The callbacks run synchronously, while the frame is still valid.
        question.answer().complete(body);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end("closed the connection", hasServed);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof SSLHandshakeException || cause.getCause() instanceof SSLException) {
            refused("cannot be reached by TLS: " + TlsHandshake.reason(cause));
        } else {
            end("cannot be reached any more: %s".formatted(cause.getMessage()), hasServed);
        }
    }

    /// Closes the connection from this side.
    void fail(String reason) {
        end(reason, false);
    }

    private void end(String reason, boolean broke) {
        if (ended) {
            return;
        }
        ended = true;
        alarm.cancel();
        frames.close();
        isReady = false;
        if (established != null) {
            established.close();
        }
        onEnd.ended(this, broke);
        var failure = new PeerUnavailableException(peer, reason);
        while (!unanswered.isEmpty()) {
            unanswered.removeFirst().answer().completeExceptionally(failure);
        }
        while (!unsent.isEmpty()) {
            drop(unsent.removeFirst(), failure);
        }
    }
}
