package io.highwater.outbox.internal.registry;

import io.highwater.outbox.internal.outage.Failure;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.reflect.Method;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.util.ReflectionUtils;

/// Determines whether a serializer or deserializer failed because of its schema registry rather than the record. It
/// inspects the causes: Kafka has one exception for both, and Avro and Protobuf throw `IOException` for bad bytes.
public final class RegistryOutages {
    private static final List<Class<?>> NO_ANSWER = List.of(
            SocketException.class,
            UnknownHostException.class,
            UnresolvedAddressException.class,
            InterruptedIOException.class,
            ClosedChannelException.class,
            SSLException.class,
            HttpTimeoutException.class,
            TimeoutException.class,
            InterruptedException.class,
            TransactionTimedOutException.class);

    /// Failures of a connection or a token server that are matched by exact class name, excluding subclasses.
    private static final Set<String> BY_NAME = Set.of(
            "io.apicurio.registry.rest.client.exception.RateLimitedClientException",
            "io.apicurio.rest.client.auth.exception.AuthException",
            "io.apicurio.rest.client.auth.exception.ForbiddenException",
            "io.apicurio.rest.client.auth.exception.NotAuthorizedException",
            "io.confluent.kafka.schemaregistry.client.security.bearerauth.oauth.exceptions.SchemaRegistryOauthTokenRetrieverException",
            "io.vertx.core.http.HttpClosedException",
            "io.vertx.core.impl.NoStackTraceThrowable",
            "org.apache.hc.core5.http.ConnectionClosedException",
            "org.apache.hc.core5.http.NoHttpResponseException",
            "org.springframework.web.client.ResourceAccessException");

    /// The HTTP status getters on the exceptions of the optional Confluent, Apicurio, Spring and Amazon clients.
    private static final List<String> STATUS_GETTERS =
            List.of("getStatus", "getResponseStatusCode", "getStatusCode", "statusCode");

    /// The HTTP statuses of an outage, including rejected logins, which an operator must fix. An unknown schema
    /// (404) is a fault of the record. Spring prints the status name after the code.
    private static final Pattern OUTAGE_STATUS = Pattern.compile("(5\\d\\d|401|403|408|429)( .*)?");

    /// Thrown by Confluent's client up to 7.7 without a cause, for both a rejected login and a rejected schema.
    private static final String CLIENT_ERROR = "org.apache.kafka.common.errors.InvalidConfigurationException";

    /// Matches the end of a `CLIENT_ERROR` message. Confluent's error codes start with the HTTP status.
    private static final Pattern OUTAGE_CODE = Pattern.compile("error code: (401|403|408|429)\\d*$");

    /// The messages with which `HttpURLConnection` reports a cut or refused answer, and Apicurio 3 a
    /// proxy's error page.
    private static final Pattern OUTAGE_MESSAGE = Pattern.compile("Premature EOF"
            + "|Server returned HTTP response code: (5\\d\\d|401|403|408|429) .*"
            + "|Content type text/\\w+ does not have a factory to be parsed");

    /// An `IOException` below these classes comes from the registry's answer, and not from the record's bytes.
    private static final List<String> REST_CLIENTS =
            List.of("io.apicurio.rest.client.", "io.confluent.kafka.schemaregistry.client.rest.RestService");

    /// Thrown by Apicurio 2 without a cause. Its error has the status or, without an answer, the cause's name.
    private static final String APICURIO_ERROR = "io.apicurio.registry.rest.client.exception.RestClientException";

    private RegistryOutages() {}

    public static boolean explain(Throwable thrown) {
        return Failure.of(thrown) == Failure.INFRASTRUCTURE
                || Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                        .anyMatch(cause -> hasNoAnswer(cause)
                                || hasStatusOfOutage(cause)
                                || hasCodeOfOutage(cause)
                                || hasErrorOfOutage(cause));
    }

    private static boolean hasNoAnswer(Throwable cause) {
        return NO_ANSWER.stream().anyMatch(type -> type.isInstance(cause))
                || BY_NAME.contains(cause.getClass().getName())
                || OUTAGE_MESSAGE.matcher(String.valueOf(cause.getMessage())).matches()
                || (cause instanceof IOException && isFromHttpClient(cause.getStackTrace()));
    }

    /// The JDK's client throws a plain `IOException` if the server closes the connection.
    private static boolean isFromHttpClient(StackTraceElement[] frames) {
        return Stream.of(frames).limit(1).anyMatch(frame -> "java.net.http".equals(frame.getModuleName()))
                || Stream.of(frames)
                        .anyMatch(frame -> REST_CLIENTS.stream().anyMatch(frame.getClassName()::startsWith));
    }

    private static boolean hasErrorOfOutage(Throwable cause) {
        if (!cause.getClass().getName().equals(APICURIO_ERROR)) {
            return false;
        }
        var error = call(cause, "getError");
        return error.flatMap(it -> call(it, "getErrorCode"))
                .map(status -> OUTAGE_STATUS.matcher(status.toString()).matches())
                .orElseGet(() -> error.flatMap(it -> call(it, "getName")).isPresent());
    }

    private static boolean hasCodeOfOutage(Throwable cause) {
        return cause.getClass().getName().equals(CLIENT_ERROR)
                && OUTAGE_CODE.matcher(String.valueOf(cause.getMessage())).find();
    }

    private static boolean hasStatusOfOutage(Throwable cause) {
        return STATUS_GETTERS.stream()
                .flatMap(getter -> call(cause, getter).stream())
                .map(Object::toString)
                .anyMatch(OUTAGE_STATUS.asMatchPredicate());
    }

    private static Optional<Object> call(Object target, String getter) {
        return Optional.ofNullable(ReflectionUtils.findMethod(target.getClass(), getter))
                .filter(Method::trySetAccessible)
                .map(method -> ReflectionUtils.invokeMethod(method, target));
    }
}
