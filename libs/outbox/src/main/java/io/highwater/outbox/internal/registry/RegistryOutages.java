package io.highwater.outbox.internal.registry;

import io.highwater.outbox.outage.Failure;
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
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.util.ReflectionUtils;

/// Tells from the exception of a serializer or deserializer that its schema registry is at fault, and not the record.
/// Kafka has one exception for both, and Avro and Protobuf throw an `IOException` for broken bytes, so the causes
/// decide.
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

    /// Without their subclasses.
    private static final Set<String> BY_NAME = Set.of(
            "io.vertx.core.http.HttpClosedException",
            "org.apache.hc.core5.http.ConnectionClosedException",
            "org.apache.hc.core5.http.NoHttpResponseException",
            "org.springframework.web.client.ResourceAccessException");

    /// Of the exceptions of Confluent's, Apicurio's, Spring's and Amazon's clients, which an application need not have.
    private static final List<String> STATUS_GETTERS =
            List.of("getStatus", "getResponseStatusCode", "getStatusCode", "statusCode");

    /// A refused login is for an operator to mend. An unknown schema, which is 404, belongs to the record.
    /// Spring's statuses have their name after the number.
    private static final Pattern OUTAGE_STATUS = Pattern.compile("(5\\d\\d|401|403|408|429)( .*)?");

    /// Confluent's client up to 7.7 throws it without a cause, both for a refused login and for a refused schema.
    private static final String CLIENT_ERROR = "org.apache.kafka.common.errors.InvalidConfigurationException";

    /// The end of that exception's message. Confluent's codes begin with the status.
    private static final Pattern OUTAGE_CODE = Pattern.compile("error code: (401|403|408|429)\\d*$");

    private RegistryOutages() {}

    public static boolean explain(Throwable thrown) {
        return Failure.of(thrown) == Failure.INFRASTRUCTURE
                || Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                        .anyMatch(cause -> hasNoAnswer(cause) || hasStatusOfOutage(cause) || hasCodeOfOutage(cause));
    }

    private static boolean hasNoAnswer(Throwable cause) {
        return NO_ANSWER.stream().anyMatch(type -> type.isInstance(cause))
                || BY_NAME.contains(cause.getClass().getName())
                || isFromHttpClient(cause);
    }

    /// The JDK's client throws a plain `IOException` if the server closes the connection.
    private static boolean isFromHttpClient(Throwable cause) {
        return cause instanceof IOException
                && Stream.of(cause.getStackTrace())
                        .limit(1)
                        .anyMatch(frame -> "java.net.http".equals(frame.getModuleName()));
    }

    private static boolean hasCodeOfOutage(Throwable cause) {
        return cause.getClass().getName().equals(CLIENT_ERROR)
                && OUTAGE_CODE.matcher(String.valueOf(cause.getMessage())).find();
    }

    private static boolean hasStatusOfOutage(Throwable cause) {
        return STATUS_GETTERS.stream()
                .flatMap(name -> Stream.ofNullable(ReflectionUtils.findMethod(cause.getClass(), name)))
                .filter(Method::trySetAccessible)
                .map(getter -> String.valueOf(ReflectionUtils.invokeMethod(getter, cause)))
                .anyMatch(OUTAGE_STATUS.asMatchPredicate());
    }
}
