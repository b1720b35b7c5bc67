package io.highwater.broker.server.net;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.SaslAuthenticateRequest;
import io.highwater.broker.protocol.message.SaslAuthenticateResponse;
import io.highwater.broker.protocol.message.SaslHandshakeRequest;
import io.highwater.broker.protocol.message.SaslHandshakeResponse;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.security.sasl.LoginFailedException;
import io.highwater.broker.server.security.sasl.Mechanism;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Runs one SASL authentication of this node on a connection to another node.
record SaslClientAuthenticator(Credentials.Login login, Shard shard, PeerConnection connection) {
    private static final short VERSION = 1;
    private static final int TIMEOUT_MS = 10_000;

    /// Logs in, and completes on the shard with the session lifetime in milliseconds, or 0 if unlimited.
    CompletionStage<Long> run(String host) {
        var handshake = new SaslHandshakeRequest().mechanism(login.mechanism());
        return connection
                .askAtOnce(new PeerRequest<>(
                        ApiKey.SASL_HANDSHAKE, VERSION, handshake, SaslHandshakeResponse::read, TIMEOUT_MS))
                .thenCompose(answer -> answer.errorCode() == ErrorCode.NONE.code()
                        ? blocking(() -> login.provers().apply(host))
                        : refused("it offers the mechanisms %s, not %s"
                                .formatted(answer.mechanisms(), login.mechanism())))
                .thenCompose(prover -> respond(prover, null, 0));
    }

    private CompletionStage<Long> respond(Mechanism.Prover prover, byte @Nullable [] challenge, long lifetimeMs) {
        return blocking(() -> Optional.ofNullable(prover.respond(challenge)))
                .thenCompose(message -> message.isEmpty()
                        ? CompletableFuture.completedFuture(lifetimeMs)
                        : send(prover, message.get()));
    }

    private CompletionStage<Long> send(Mechanism.Prover prover, byte[] message) {
        var request = new SaslAuthenticateRequest().authBytes(message);
        return connection
                .askAtOnce(new PeerRequest<>(
                        ApiKey.SASL_AUTHENTICATE, VERSION, request, SaslAuthenticateResponse::read, TIMEOUT_MS))
                .thenCompose(answer -> answer.errorCode() == ErrorCode.NONE.code()
                        ? respond(prover, answer.authBytes(), answer.sessionLifetimeMs())
                        : refused(String.valueOf(answer.errorMessage())));
    }

    private static <T> CompletionStage<T> refused(String reason) {
        return CompletableFuture.failedFuture(new LoginFailedException(reason));
    }

    private <T> CompletionStage<T> blocking(Callable<T> work) {
        var result = new CompletableFuture<T>();
        Thread.startVirtualThread(() -> {
            try {
                T value = work.call();
                shard.execute(() -> result.complete(value));
            } catch (Exception e) {
                shard.execute(() -> result.completeExceptionally(e));
            }
        });
        return result;
    }
}
