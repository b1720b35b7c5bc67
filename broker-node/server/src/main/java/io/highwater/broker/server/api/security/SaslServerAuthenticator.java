package io.highwater.broker.server.api.security;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.RequestHeader;
import io.highwater.broker.protocol.message.SaslAuthenticateRequest;
import io.highwater.broker.protocol.message.SaslAuthenticateResponse;
import io.highwater.broker.protocol.message.SaslHandshakeRequest;
import io.highwater.broker.protocol.message.SaslHandshakeResponse;
import io.highwater.broker.protocol.wire.MalformedMessageException;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.ClientConnection;
import io.highwater.broker.server.api.Dispatcher;
import io.highwater.broker.server.api.RefusedRequestException;
import io.highwater.broker.server.api.Reply;
import io.highwater.broker.server.metrics.NetworkMetrics;
import io.highwater.broker.server.security.Principal;
import io.highwater.broker.server.security.sasl.LoginFailedException;
import io.highwater.broker.server.security.sasl.Mechanism;
import io.highwater.broker.server.security.sasl.Mechanisms;
import io.highwater.broker.settings.Settings;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs SASL authentication on one connection, and passes requests to the handlers only while the login is valid.
///
/// ```
/// new ──SaslHandshake──▶ logging in ──SaslAuthenticate…──▶ logged in ──session expires──▶ closed
///                            ▲                                 │
///                            └──────────SaslHandshake──────────┘
/// ```
///
/// Thread-safety: none; owned by the connection's shard. Source: KIP-43, KIP-152, KIP-368.
public final class SaslServerAuthenticator implements Dispatcher.Releasing {
    static final Api<SaslHandshakeRequest, SaslHandshakeResponse> HANDSHAKE =
            Api.of(ApiKey.SASL_HANDSHAKE, 0, 1, SaslHandshakeRequest::read);
    static final Api<SaslAuthenticateRequest, SaslAuthenticateResponse> AUTHENTICATE =
            Api.of(ApiKey.SASL_AUTHENTICATE, 0, 2, SaslAuthenticateRequest::read);

    private static final Logger LOG = LoggerFactory.getLogger(SaslServerAuthenticator.class);
    private static final int MIN_HEADER_BYTES = 8;
    private static final long MIN_MS_BETWEEN_LOGINS = 1_000;
    /// Caps the session lifetime, because clients convert it to nanoseconds, which overflow after 292 years.
    private static final long MAX_LIFETIME_MS = Duration.ofDays(3_650).toMillis();

    private final Mechanisms mechanisms;
    private final Dispatcher handlers;
    private final Executor blocking;
    private final NetworkMetrics metrics;
    private final CompletableFuture<Principal> firstLogin = new CompletableFuture<>();

    /// The authenticated connection, or null until the first login completes.
    private @Nullable ClientConnection loggedIn;
    /// The verifier of the login in progress. Stays set after a failed login.
    private Mechanism.@Nullable Verifier verifier;

    private String mechanism = "";
    /// Whether SASL messages arrive without request headers, as they do after SaslHandshake version 0.
    private boolean isBare;
    private boolean knowsVersions;
    private long endsAtMs = Long.MAX_VALUE;
    private long nextLoginAtMs = Long.MIN_VALUE;

    /// @param blocking the executor for the mechanisms' steps, which may block
    public SaslServerAuthenticator(
            Mechanisms mechanisms, Dispatcher handlers, Executor blocking, NetworkMetrics metrics) {
        this.mechanisms = mechanisms;
        this.handlers = handlers;
        this.blocking = blocking;
        this.metrics = metrics;
    }

    /// Completes with the principal, on the connection's shard, when the client first logs in.
    public CompletionStage<Principal> firstLogin() {
        return firstLogin;
    }

    @Override
    public OptionalInt loginFrameBytes() {
        return loggedIn != null && verifier == null
                ? OptionalInt.empty()
                : OptionalInt.of(mechanisms.config().get(Settings.SASL_SERVER_MAX_RECEIVE_SIZE));
    }

    @Override
    public CompletionStage<Reply> dispatch(ClientConnection connection, ByteBuf frame, Runnable releaseFrame) {
        if (verifier != null) {
            return authenticate(connection, verifier, frame);
        }
        long nowMs = connection.shard().monotonicMs();
        if (loggedIn == null) {
            return isOf(ApiKey.API_VERSIONS, frame) && !knowsVersions
                    ? versions(connection, frame)
                    : handshake(connection, Request.read(HANDSHAKE, frame));
        }
        if (isOf(ApiKey.SASL_HANDSHAKE, frame) && endsAtMs != Long.MAX_VALUE && nowMs >= nextLoginAtMs) {
            nextLoginAtMs = nowMs + MIN_MS_BETWEEN_LOGINS;
            return handshake(connection, Request.read(HANDSHAKE, frame));
        }
        if (nowMs > endsAtMs) {
            throw new RefusedRequestException(
                    "the session of %s has ended, and the client did not log in again".formatted(loggedIn.user()));
        }
        return handlers.dispatch(loggedIn, frame, releaseFrame);
    }

    private static boolean isOf(ApiKey key, ByteBuf frame) {
        return frame.readableBytes() >= MIN_HEADER_BYTES && frame.getShort(frame.readerIndex()) == key.id();
    }

    private static short version(ByteBuf frame) {
        return frame.getShort(frame.readerIndex() + Short.BYTES);
    }

    /// Handles ApiVersions before login. It may be repeated only after an unsupported version.
    private CompletionStage<Reply> versions(ClientConnection connection, ByteBuf frame) {
        knowsVersions = version(frame) <= ApiKey.API_VERSIONS.maxVersion();
        return handlers.dispatch(connection, frame);
    }

    private CompletionStage<Reply> handshake(ClientConnection connection, Request<SaslHandshakeRequest> request) {
        String wanted = request.body().mechanism();
        Mechanism found = mechanisms.byName().get(wanted);
        var response = new SaslHandshakeResponse()
                .mechanisms(List.copyOf(mechanisms.byName().keySet()));
        isBare = request.header().requestApiVersion() == 0;
        if (found == null) {
            String reason = "the mechanism %.40s is not among %s".formatted(wanted, response.mechanisms());
            verifier = refusing(reason);
            return fail(
                    connection, reason, request.reply(response.errorCode(ErrorCode.UNSUPPORTED_SASL_MECHANISM.code())));
        }
        verifier = loggedIn == null || wanted.equals(mechanism)
                ? found.verifier()
                : refusing(
                        "SASL mechanism '%s' requested by client is not supported for re-authentication of mechanism '%s'"
                                .formatted(wanted, mechanism));
        mechanism = wanted;
        return CompletableFuture.completedFuture(request.reply(response));
    }

    private static Mechanism.Verifier refusing(String reason) {
        return _ -> {
            throw new LoginFailedException(reason, reason);
        };
    }

    private CompletionStage<Reply> authenticate(
            ClientConnection connection, Mechanism.Verifier current, ByteBuf frame) {
        if (isBare) {
            return evaluate(connection, current, ByteBufUtil.getBytes(frame), this::bare);
        }
        Request<SaslAuthenticateRequest> request = Request.read(AUTHENTICATE, frame);
        return evaluate(connection, current, request.body().authBytes(), request::reply);
    }

    /// Builds a headerless reply. It cannot carry an error, and GSSAPI ends without a final message.
    private Reply bare(SaslAuthenticateResponse response) {
        return response.errorCode() != ErrorCode.NONE.code() || (verifier == null && mechanism.equals("GSSAPI"))
                ? Reply.NONE
                : Reply.of(response.authBytes());
    }

    private CompletionStage<Reply> evaluate(
            ClientConnection connection,
            Mechanism.Verifier current,
            byte[] message,
            Function<SaslAuthenticateResponse, Reply> reply) {
        var step = new CompletableFuture<Mechanism.Step>();
        blocking.execute(() -> {
            try {
                step.complete(current.evaluate(message));
            } catch (LoginFailedException e) {
                step.completeExceptionally(e);
            } catch (RuntimeException e) {
                // Omit the exception's message: parsers quote invalid input, which may be a secret.
                step.completeExceptionally(new LoginFailedException(
                        "the message is malformed (%s)".formatted(e.getClass().getSimpleName())));
            }
        });
        return step.handleAsync(
                        (done, error) -> error instanceof LoginFailedException failure
                                ? refuse(connection, failure, reply)
                                : proceed(connection, done, reply),
                        connection.shard())
                .thenCompose(Function.identity());
    }

    private CompletionStage<Reply> proceed(
            ClientConnection connection, Mechanism.Step step, Function<SaslAuthenticateResponse, Reply> reply) {
        var response = new SaslAuthenticateResponse().authBytes(step.challenge());
        Principal user = step.principal();
        if (user != null) {
            if (loggedIn != null && !loggedIn.user().name().equals(user.name())) {
                String reason = "Cannot change principals during re-authentication from User.%s: User.%s"
                        .formatted(loggedIn.user().name(), user.name());
                return refuse(connection, new LoginFailedException(reason, reason), reply);
            }
            long lifetimeMs = lifetimeMs(step.expiresAtMs(), connection.shard().nowMs());
            endsAtMs = lifetimeMs == 0 ? Long.MAX_VALUE : connection.shard().monotonicMs() + lifetimeMs;
            loggedIn = connection.as(user);
            verifier = null;
            response.sessionLifetimeMs(lifetimeMs);
            metrics.loggedIn();
            firstLogin.complete(user);
        }
        return CompletableFuture.completedFuture(reply.apply(response));
    }

    /// Returns the session lifetime, or 0 if it is unlimited.
    private long lifetimeMs(long expiresAtMs, long nowMs) {
        long configured = mechanisms.config().forMechanism(mechanism).get(Settings.MAX_REAUTH_MS);
        if (configured <= 0 && expiresAtMs == Mechanism.Step.NEVER) {
            return 0;
        }
        return Math.clamp(
                expiresAtMs - nowMs, 1, configured > 0 ? Math.min(configured, MAX_LIFETIME_MS) : MAX_LIFETIME_MS);
    }

    private CompletionStage<Reply> refuse(
            ClientConnection connection,
            LoginFailedException failure,
            Function<SaslAuthenticateResponse, Reply> reply) {
        String text = failure.forClient()
                .orElse("Authentication failed during %s due to invalid credentials with SASL mechanism %s"
                        .formatted(loggedIn == null ? "authentication" : "re-authentication", mechanism));
        return fail(
                connection,
                mechanism + ": " + failure.getMessage(),
                reply.apply(new SaslAuthenticateResponse()
                        .errorCode(ErrorCode.SASL_AUTHENTICATION_FAILED.code())
                        .errorMessage(text)));
    }

    /// Fails the login with a delayed response, which slows down clients that retry immediately.
    private CompletionStage<Reply> fail(ClientConnection connection, String reason, Reply reply) {
        metrics.loginFailed();
        LOG.atWarn()
                .addKeyValue("connection", connection.address().getHostAddress())
                .addKeyValue("listener", connection.listener())
                .log("authentication failed: {}", reason);
        var delayed = new CompletableFuture<Reply>();
        connection
                .shard()
                .schedule(
                        mechanisms.config().get(Settings.FAILED_LOGIN_DELAY_MS),
                        () -> delayed.complete(reply.thenClose()));
        return delayed;
    }

    private record Request<Q extends Message>(ApiKey key, RequestHeader header, Q body) {
        static <Q extends Message> Request<Q> read(Api<Q, ?> api, ByteBuf frame) {
            if (!isOf(api.key(), frame) || !api.serves(version(frame))) {
                throw new RefusedRequestException(
                        "this listener needs a SASL login, and the client did not send %s; check its security.protocol"
                                .formatted(api.key().apiName()));
            }
            short version = version(frame);
            var reader = new MessageReader(frame);
            try {
                return new Request<>(
                        api.key(),
                        RequestHeader.read(reader, api.key().requestHeaderVersion(version)),
                        api.reader().read(reader, version));
            } catch (MalformedMessageException e) {
                throw new RefusedRequestException("a malformed %s request".formatted(api.key()), e);
            }
        }

        Reply reply(Message response) {
            return Reply.of(key, header.requestApiVersion(), header.correlationId(), response, 0);
        }
    }
}
