package io.highwater.broker.server.api;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.RequestHeader;
import io.highwater.broker.protocol.wire.MalformedMessageException;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.server.limit.Limits;
import io.highwater.broker.server.metrics.RequestMetrics;
import io.highwater.broker.server.runtime.quota.ClientQuotaManager;
import io.highwater.broker.server.security.Authorizer;
import io.highwater.broker.server.security.Rights;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Parses a request frame, calls its handler, and serializes the response.
public final class RequestDispatcher implements Dispatcher.Releasing {
    private static final int API_KEY_AT = 0;
    private static final int VERSION_AT = 2;
    private static final int CORRELATION_ID_AT = 4;

    private final Handlers handlers;
    private final ApiVersionsHandler apiVersions;
    private final RequestMetrics metrics;
    private final Throttle throttle;
    private final ForwardingManager forwarding;
    private final Authorizer authorizer;
    private final ListenerRoles roles;
    private final Limits limits;

    public RequestDispatcher(
            Handlers handlers,
            ApiVersionsHandler apiVersions,
            RequestMetrics metrics,
            ClientQuotaManager quotas,
            ForwardingManager forwarding,
            Authorizer authorizer,
            ListenerRoles roles,
            Limits limits) {
        this.handlers = handlers;
        this.apiVersions = apiVersions;
        this.metrics = metrics;
        this.throttle = new Throttle(quotas);
        this.forwarding = forwarding;
        this.authorizer = authorizer;
        this.roles = roles;
        this.limits = limits;
    }

    @Override
    public CompletionStage<Reply> dispatch(ClientConnection connection, ByteBuf frame, Runnable releaseFrame) {
        short key = frame.getShort(frame.readerIndex() + API_KEY_AT);
        short version = frame.getShort(frame.readerIndex() + VERSION_AT);
        Handler<?, ?> handler = handlers.find(key);
        if (handler == null) {
            throw new RefusedRequestException("the client asks for API %s, which is not served".formatted(key));
        }
        ApiKey api = handler.api().key();
        if (!roles.serves(connection.listener(), api)) {
            throw new RefusedRequestException("this listener does not serve " + api.apiName());
        }
        if (!handler.api().serves(version)) {
            if (api == ApiKey.API_VERSIONS) {
                return CompletableFuture.completedFuture(unsupportedApiVersions(frame));
            }
            throw new RefusedRequestException(
                    "the client asks for version %s of %s, which is not served".formatted(version, api));
        }
        var scale = new RequestMemoryEstimator(connection, api, limits);
        try {
            return call(handler, connection, version, frame, releaseFrame, scale);
        } catch (RuntimeException e) {
            scale.release();
            throw e;
        }
    }

    private <Q extends Message, R extends Message> CompletionStage<Reply> call(
            Handler<Q, R> handler,
            ClientConnection connection,
            short version,
            ByteBuf frame,
            Runnable releaseFrame,
            RequestMemoryEstimator scale) {
        long startNs = connection.shard().nanoTime();
        int frameBytes = frame.readableBytes();
        ApiKey key = handler.api().key();
        int frameStart = frame.readerIndex();
        Rights rights = authorizer.rights(connection.user(), connection.address(), key);
        RequestHeader header;
        Q request;
        try {
            var reader = new MessageReader(frame, scale, rights.namespace());
            header = RequestHeader.read(reader, key.requestHeaderVersion(version));
            request = handler.api().reader().read(reader, version);
        } catch (MalformedMessageException e) {
            throw new RefusedRequestException("a malformed %s request: %s".formatted(key, e.getMessage()), e);
        }
        if (!roles.serves(connection.listener(), request)) {
            throw new RefusedRequestException("this listener does not serve that kind of " + key.apiName());
        }
        String clientId = Objects.requireNonNullElse(header.clientId(), "");
        var call = new Call(connection, key, version, clientId, rights, metrics, releaseFrame, scale);
        if (handler.isForController(request) && forwarding.isNeeded()) {
            scale.accept(frameBytes);
            byte[] bytes = ByteBufUtil.getBytes(frame, frameStart, frameBytes);
            releaseFrame.run();
            return handler.screen(call, request)
                    .thenCompose(refusal -> refusal.isPresent()
                            ? CompletableFuture.completedFuture(reply(call, header.correlationId(), refusal.get(), 0))
                            : forward(call, bytes))
                    .whenComplete((_, _) -> scale.release());
        }
        if (key != ApiKey.PRODUCE) {
            // Only records reference the frame. If released now, it is still in the CPU cache for the next read.
            releaseFrame.run();
        }
        boolean answered = handler.expectsResponse(request);
        // Computed now, so that the callback does not keep a waiting request in memory.
        boolean isOfFollower = request instanceof FetchRequest fetch
                && (fetch.replicaState().replicaId() >= 0 || fetch.replicaId() >= 0);
        var reply = new CompletableFuture<Reply>();
        CompletionStage<R> response = handler.handle(call, request);
        long workedNanos = connection.shard().nanoTime() - startNs;
        response.whenComplete((answer, error) -> connection.shard().run(() -> {
            count(key, isOfFollower, connection.shard().nanoTime() - startNs);
            if (answer == null) {
                scale.release();
                reply.completeExceptionally(error == null ? new IllegalStateException("no response to " + key) : error);
            } else if (throttle.isNeeded()) {
                throttle.judge(
                        call,
                        frameBytes,
                        workedNanos,
                        answered,
                        answer,
                        throttleMs ->
                                finish(reply, call, header.correlationId(), answered ? answer : null, throttleMs));
            } else {
                finish(reply, call, header.correlationId(), answered ? answer : null, 0);
            }
        }));
        return reply;
    }

    private void count(ApiKey key, boolean isOfFollower, long tookNanos) {
        metrics.answered(key.apiName(), tookNanos);
        if (key == ApiKey.FETCH) {
            metrics.fetchAnswered(isOfFollower, tookNanos);
        }
    }

    private CompletionStage<Reply> forward(Call call, byte[] frame) {
        return forwarding
                .forward(call.connection(), frame)
                .thenCompose(reply -> reply.isPresent()
                        ? CompletableFuture.completedFuture(reply.get())
                        : call.shard().ask(() -> {
                            call.scale().release();
                            return dispatch(call.connection(), Unpooled.wrappedBuffer(frame));
                        }));
    }

    /// @param response null if the client expects no response
    private static void finish(
            CompletableFuture<Reply> reply, Call call, int correlationId, @Nullable Message response, int throttleMs) {
        Reply written;
        try {
            written = response == null ? silence(throttleMs) : reply(call, correlationId, response, throttleMs);
        } catch (RuntimeException e) {
            reply.completeExceptionally(e);
            return;
        } finally {
            call.scale().release();
        }
        reply.complete(written);
    }

    private static Reply reply(Call call, int correlationId, Message response, int throttleMs) {
        try {
            return Reply.of(
                    call.api(),
                    call.version(),
                    correlationId,
                    response,
                    throttleMs,
                    call.scale().maxBytes(),
                    call.namespace());
        } catch (IndexOutOfBoundsException _) {
            throw call.scale().tooLarge();
        }
    }

    /// Replies to an unknown ApiVersions version in version 0, which newer clients also understand.
    private Reply unsupportedApiVersions(ByteBuf frame) {
        int correlationId = frame.getInt(frame.readerIndex() + CORRELATION_ID_AT);
        return Reply.of(ApiKey.API_VERSIONS, (short) 0, correlationId, apiVersions.unsupportedVersion(), 0);
    }

    private static Reply silence(int throttleMs) {
        return throttleMs == 0 ? Reply.NONE : new Reply(List.of(), throttleMs);
    }
}
