package io.highwater.outbox.internal.outage;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.RecoverableDataAccessException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionSystemException;

/// The category of a failure, derived from its exception.
public enum Failure {
    /// The database or the broker seems to be down or overloaded, so a later retry is likely to succeed.
    INFRASTRUCTURE,

    /// Any other failure. Retries rarely help, and should be limited.
    DEFECT;

    private static final Set<Class<?>> OUTAGES = Set.of(
            TransientDataAccessException.class,
            RecoverableDataAccessException.class,
            CannotCreateTransactionException.class,
            SQLRecoverableException.class,
            SQLTransientException.class,
            SQLNonTransientConnectionException.class);

    /// SQLSTATE classes: connection, serialization and deadlock, resources, operator intervention.
    private static final Set<String> TRANSIENT_CLASSES = Set.of("08", "40", "53", "57");

    /// The SQLSTATE of a write to a read-only server, such as a former primary. See [ConnectionEviction].
    static final String READ_ONLY = "25006";

    /// The SQLSTATE of a session that PostgreSQL terminated for being idle in a transaction.
    private static final String IDLE_IN_TRANSACTION = "25P03";

    /// Matched by name, because Hibernate is optional.
    private static final String HIBERNATE_TRANSACTION = "org.hibernate.TransactionException";

    /// Kafka exceptions, matched by name because the client is optional. A rejected login or a missing ACL needs an
    /// operator, and is not caused by a message. An interrupt means that the application is stopping.
    private static final Set<String> KAFKA_OUTAGES = Set.of(
            "org.apache.kafka.common.errors.RetriableException",
            "org.apache.kafka.common.errors.AuthenticationException",
            "org.apache.kafka.common.errors.AuthorizationException",
            "org.apache.kafka.common.errors.InterruptException");

    public static Failure of(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (isInfrastructure(cause)) {
                return INFRASTRUCTURE;
            }
        }
        return DEFECT;
    }

    /// Whether PostgreSQL has ended a transaction only because of a concurrent one, as it does above `READ COMMITTED`.
    /// That says nothing about the work, and a repetition of the whole transaction usually succeeds.
    public static boolean isSerializationFailure(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof SQLException sql && "40001".equals(sql.getSQLState()));
    }

    /// Returns only the first line of the root cause, because PostgreSQL quotes the row in later lines.
    public static String reasonOf(Throwable thrown) {
        var cause = NestedExceptionUtils.getMostSpecificCause(thrown);
        return Optional.ofNullable(cause.getMessage())
                .flatMap(message -> message.lines().findFirst())
                .orElseGet(cause::toString);
    }

    private static boolean isInfrastructure(Throwable cause) {
        if (OUTAGES.stream().anyMatch(type -> type.isInstance(cause))) {
            return true;
        }
        return switch (cause) {
            case DataAccessResourceFailureException failure -> !exceedsALimit(failure.getMostSpecificCause());
            // A commit also fails for an invalid entity or a deferred constraint, so inspect the cause.
            case TransactionSystemException _ -> cause.getCause() == null || hasNoState(cause.getCause());
            case SQLException sql -> isTransient(sql.getSQLState());
            default ->
                cause.getClass().getName().equals(HIBERNATE_TRANSACTION)
                        ? hasNoState(cause.getCause())
                        : isKafkaOutage(cause.getClass());
        };
    }

    /// Detects SQLSTATE class 54. Spring treats it as a resource failure, but it concerns a single statement, such
    /// as one with a value that is too long for an index.
    private static boolean exceedsALimit(Throwable cause) {
        return cause instanceof SQLException sql
                && String.valueOf(sql.getSQLState()).startsWith("54");
    }

    private static boolean isKafkaOutage(@Nullable Class<?> type) {
        return type != null && (KAFKA_OUTAGES.contains(type.getName()) || isKafkaOutage(type.getSuperclass()));
    }

    /// Detects a broken connection that the pool has closed. A commit that the server rejects has an SQLSTATE.
    private static boolean hasNoState(@Nullable Throwable cause) {
        return cause instanceof SQLException sql && sql.getSQLState() == null;
    }

    private static boolean isTransient(@Nullable String state) {
        return state != null
                && state.length() == 5
                && (state.equals(READ_ONLY)
                        || state.equals(IDLE_IN_TRANSACTION)
                        || TRANSIENT_CLASSES.contains(state.substring(0, 2)));
    }
}
