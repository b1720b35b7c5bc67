package io.highwater.listeners.internal.retry;

import io.highwater.outbox.internal.outage.Failure;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Set;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.util.ClassUtils;
import org.springframework.web.client.RestClientResponseException;
import org.springframework.web.reactive.function.client.WebClientResponseException;

/// Recognizes outages of servers other than the listener's database and broker, such as an HTTP service, a second
/// database or Redis. Those servers cannot be probed, so the handler's exception decides.
public final class OtherServers {
    /// SQLSTATE codes of a failed connection attempt: no server, rejected, too many clients, starting or stopping.
    private static final Set<String> NO_CONNECTION = Set.of("08001", "08004", "53300", "57P03");

    private static final String ABORTED = "25P02";

    /// Too Many Requests, Bad Gateway, Service Unavailable and Gateway Timeout.
    private static final Set<Integer> UNAVAILABLE = Set.of(429, 502, 503, 504);

    private static final String OPEN_CIRCUIT = "io.github.resilience4j.circuitbreaker.CallNotPermittedException";

    private static final boolean HAS_REST_CLIENT = isPresent("client.RestClientResponseException");
    private static final boolean HAS_WEB_CLIENT = isPresent("reactive.function.client.WebClientResponseException");

    private OtherServers() {}

    /// Whether a handler's exception is typical of a server that is down.
    public static boolean seemDown(RuntimeException thrown) {
        return Causes.causes(thrown).anyMatch(OtherServers::isUnavailability)
                || (Failure.of(thrown) == Failure.INFRASTRUCTURE
                        && (Causes.causes(thrown).anyMatch(OtherServers::hadNoConnection)
                                || Causes.causes(thrown).noneMatch(OtherServers::mayBelongToTheMessage)));
    }

    private static boolean isUnavailability(Throwable cause) {
        return cause instanceof ConnectException
                || cause instanceof NoRouteToHostException
                || cause instanceof UnknownHostException
                || cause.getClass().getName().equals(OPEN_CIRCUIT)
                || (HAS_REST_CLIENT && RestClients.isUnavailability(cause))
                || (HAS_WEB_CLIENT && WebClients.isUnavailability(cause));
    }

    private static boolean hadNoConnection(Throwable cause) {
        return switch (cause) {
            // Spring also throws this for a savepoint in an aborted transaction.
            case CannotCreateTransactionException failure ->
                failure.getCause() != null
                        && !(failure.getMostSpecificCause() instanceof SQLException sql
                                && ABORTED.equals(sql.getSQLState()));
            case SQLException sql ->
                sql instanceof SQLTransientConnectionException
                        || NO_CONNECTION.contains(String.valueOf(sql.getSQLState()));
            default -> cause instanceof CannotGetJdbcConnectionException;
        };
    }

    /// Whether a server has accepted the request, which then was slow, conflicted, or named a wrong topic. If the
    /// server went down meanwhile, the next attempt gets no connection.
    private static boolean mayBelongToTheMessage(Throwable cause) {
        return cause instanceof SQLException
                || cause instanceof ConcurrencyFailureException
                || cause instanceof CannotCreateTransactionException
                || cause instanceof TransactionTimedOutException
                || cause instanceof UnknownTopicOrPartitionException
                || cause instanceof AuthorizationException
                // Kafka's producer reports a missing partition only in the exception's message.
                || (cause instanceof TimeoutException
                        && String.valueOf(cause.getMessage()).contains("with partition count"));
    }

    private static boolean isPresent(String inSpringWeb) {
        return ClassUtils.isPresent("org.springframework.web." + inSpringWeb, OtherServers.class.getClassLoader());
    }

    /// A separate class, so that it is loaded only in applications that have `RestClient` and `RestTemplate`.
    private static final class RestClients {
        static boolean isUnavailability(Throwable cause) {
            return cause instanceof RestClientResponseException response
                    && UNAVAILABLE.contains(response.getStatusCode().value());
        }
    }

    /// A separate class, so that it is loaded only in applications that have `WebClient`.
    private static final class WebClients {
        static boolean isUnavailability(Throwable cause) {
            return cause instanceof WebClientResponseException response
                    && UNAVAILABLE.contains(response.getStatusCode().value());
        }
    }
}
