package io.highwater.broker.server.api;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.EnvelopeRequest;
import io.highwater.broker.protocol.message.EnvelopeResponse;
import io.highwater.broker.server.runtime.controller.NotControllerException;
import io.highwater.broker.server.runtime.controller.QuorumController;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/// Forwards requests unchanged to the active controller and returns its response, so that clients can send any request
/// to any node. Source: KIP-590.
public final class ForwardingManager {
    private static final short VERSION = 0;
    /// Slightly less than the usual request timeout of clients, so that they still receive the error.
    private static final int TIMEOUT_MS = 25_000;

    private final QuorumController host;

    public ForwardingManager(QuorumController host) {
        this.host = host;
    }

    /// Whether requests must be forwarded, because this node is not the active controller.
    boolean isNeeded() {
        return !host.isActive();
    }

    /// Forwards a request; the connection is closed if no controller responds in time. The result is empty if this
    /// node has become the active controller meanwhile.
    CompletionStage<Optional<Reply>> forward(ClientConnection connection, byte[] frame) {
        var envelope = new EnvelopeRequest()
                .requestData(frame)
                .requestPrincipal(connection.user().bytes())
                .clientHostAddress(connection.address().getAddress());
        var request = new PeerRequest<>(ApiKey.ENVELOPE, VERSION, envelope, EnvelopeResponse::read, TIMEOUT_MS);
        return host.elsewhere()
                .ask(request, answer -> answer.errorCode() != ErrorCode.NOT_CONTROLLER.code())
                // Catch up first: a client that has created a topic will request its metadata from this node next.
                .thenCompose(answer -> host.caughtUp().handle((_, _) -> answer.map(ForwardingManager::reply)))
                .exceptionally(error -> {
                    Throwable cause =
                            error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
                    throw cause instanceof NotControllerException reason
                            ? new RefusedRequestException(String.valueOf(reason.getMessage()))
                            : new CompletionException(cause);
                });
    }

    private static Reply reply(EnvelopeResponse answer) {
        if (answer.errorCode() != ErrorCode.NONE.code()) {
            throw new RefusedRequestException(
                    "the controller rejected a request that this node forwarded: " + ErrorCode.of(answer.errorCode()));
        }
        return Reply.of(Objects.requireNonNull(answer.responseData()));
    }
}
