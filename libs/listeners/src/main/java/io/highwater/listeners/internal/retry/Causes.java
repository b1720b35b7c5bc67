package io.highwater.listeners.internal.retry;

import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.consume.EarlyMessageException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.kafka.listener.ListenerExecutionFailedException;

/// Inspects the exceptions that a listener has thrown.
public final class Causes {
    /// SQLSTATE of a serialization failure and of a deadlock, for code whose exceptions Spring does not translate.
    private static final Set<String> CONFLICTS = Set.of("40001", "40P01");

    private Causes() {}

    /// Returns the handler's exception without the container's wrappers.
    public static Throwable causeOf(@Nullable Throwable thrown) {
        return switch (thrown) {
            case ListenerExecutionFailedException container
            when container.getCause() != null -> causeOf(container.getCause());
            case BatchListenerFailedException batch when batch.getCause() != null -> causeOf(batch.getCause());
            case RecordFailure failure -> causeOf(failure.getCause());
            case null -> new IllegalStateException("no cause was given");
            default -> thrown;
        };
    }

    /// Returns an exception and all its causes, the outermost first.
    public static Stream<Throwable> causes(@Nullable Throwable thrown) {
        return Stream.ofNullable(thrown).flatMap(first -> Stream.iterate(first, Objects::nonNull, Throwable::getCause));
    }

    /// Whether the cause is a conflict with another transaction, such as a deadlock.
    public static boolean isConflict(@Nullable Throwable thrown) {
        return causes(thrown)
                .filter(cause -> !(cause instanceof EarlyMessageException))
                .anyMatch(cause -> cause instanceof ConcurrencyFailureException
                        || (cause instanceof SQLException sql
                                && CONFLICTS.contains(String.valueOf(sql.getSQLState()))));
    }

    static boolean isUndecodable(Throwable thrown) {
        return thrown instanceof UndecodableMessageException
                || thrown.getCause() instanceof UndecodableMessageException;
    }
}
