package io.highwater.broker.server.api;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.EnvelopeRequest;
import io.highwater.broker.protocol.message.EnvelopeResponse;
import io.highwater.broker.protocol.wire.MalformedMessageException;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.controller.NotControllerException;
import io.highwater.broker.server.runtime.controller.QuorumController;
import io.highwater.broker.server.security.Principal;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles Envelope: client requests that another node has forwarded; see [ForwardingManager]. They are never forwarded
/// again, because the sender locates the active controller itself.
public final class EnvelopeHandler implements Handler<EnvelopeRequest, EnvelopeResponse> {
    private static final Api<EnvelopeRequest, EnvelopeResponse> API =
            Api.of(ApiKey.ENVELOPE, 0, 0, EnvelopeRequest::read);
    private static final Logger LOG = LoggerFactory.getLogger(EnvelopeHandler.class);
    private static final int SIZE_BYTES = 4;

    private final QuorumController host;
    private final MetadataCache metadata;
    private final Dispatcher dispatcher;
    private final Supplier<Handlers> handlers;

    /// @param dispatcher the dispatcher that calls this handler
    /// @param handlers the handler table, which includes this handler
    public EnvelopeHandler(
            QuorumController host, MetadataCache metadata, Dispatcher dispatcher, Supplier<Handlers> handlers) {
        this.handlers = handlers;
        this.metadata = metadata;
        this.host = host;
        this.dispatcher = dispatcher;
    }

    @Override
    public Api<EnvelopeRequest, EnvelopeResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<EnvelopeResponse> handle(Call call, EnvelopeRequest request) {
        // Until its metadata is loaded, a controller would deny requests that the ACLs allow.
        if (!host.isActive() || metadata.image().features().isEmpty()) {
            return CompletableFuture.completedFuture(failed(ErrorCode.NOT_CONTROLLER));
        }
        Principal user;
        try {
            user = Principal.read(request.requestPrincipal());
        } catch (MalformedMessageException _) {
            return CompletableFuture.completedFuture(failed(ErrorCode.PRINCIPAL_DESERIALIZATION_FAILURE));
        }
        ByteBuf frame = Unpooled.wrappedBuffer(request.requestData());
        if (!handlers.get().isForwardable(frame)) {
            return CompletableFuture.completedFuture(failed(ErrorCode.INVALID_REQUEST));
        }
        // An invalid client request must not close the forwarding node's connection.
        return CompletableFuture.completedFuture(call.connection().onBehalfOf(user, address(call, request)))
                .thenCompose(client -> dispatcher.dispatch(client, frame))
                .handle((reply, error) ->
                        reply == null ? failed(reason(error)) : new EnvelopeResponse().responseData(bytes(reply)));
    }

    /// Maps a failure to an error. After a lost leadership the result is unknown; the sender tries the new leader.
    private ErrorCode reason(Throwable error) {
        Throwable cause = Objects.requireNonNullElse(error.getCause(), error);
        if (cause instanceof RefusedRequestException) {
            return ErrorCode.INVALID_REQUEST;
        }
        if (cause instanceof NotControllerException || !host.isActive()) {
            return ErrorCode.NOT_CONTROLLER;
        }
        LOG.atError().setCause(cause).log("a request that another node has passed on failed");
        return ErrorCode.UNKNOWN_SERVER_ERROR;
    }

    private static EnvelopeResponse failed(ErrorCode error) {
        return new EnvelopeResponse().errorCode(error.code());
    }

    private static InetAddress address(Call call, EnvelopeRequest request) {
        try {
            return InetAddress.getByAddress(request.clientHostAddress());
        } catch (UnknownHostException _) {
            return call.connection().address();
        }
    }

    /// Returns the serialized response without its size prefix.
    private static byte[] bytes(Reply reply) {
        return ByteBufUtil.getBytes(reply.gather().skipBytes(SIZE_BYTES));
    }
}
