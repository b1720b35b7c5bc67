package io.highwater.outbox.consume.internal.failure;

import io.highwater.outbox.internal.outage.Failure;
import io.highwater.outbox.internal.outage.OutageLog;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionTimedOutException;

/// Tracks outages of servers other than the listener's database and broker, such as a second database, Redis or another
/// cluster. The [OutageProbe] cannot probe those servers, so the handler's exception decides.
///
/// Thread-safety: [#down] and [#up] by the thread that calls the handler; the rest by any.
public final class DependencyOutages {
    /// SQLSTATE codes of a failed connection attempt: no server, rejected, too many clients, starting or stopping.
    private static final Set<String> NO_CONNECTION = Set.of("08001", "08004", "53300", "57P03");

    private static final String ABORTED = "25P02";

    private final boolean areWaitedFor;

    /// One log per consumer or worker thread, because each may depend on a different server.
    private final Map<Thread, OutageLog> outages = new ConcurrentHashMap<>();

    public DependencyOutages(boolean areWaitedFor) {
        this.areWaitedFor = areWaitedFor;
    }

    /// Whether a handler's exception indicates that a server is down. Always false if such outages are not awaited.
    public boolean explain(RuntimeException thrown) {
        return areWaitedFor
                && Failure.of(thrown) == Failure.INFRASTRUCTURE
                && (Causes.causes(thrown).anyMatch(DependencyOutages::hadNoConnection)
                        || Causes.causes(thrown).noneMatch(DependencyOutages::mayBelongToTheMessage));
    }

    public void down(String group, RuntimeException thrown) {
        outages.keySet().removeIf(consumer -> !consumer.isAlive());
        outages.computeIfAbsent(
                        Thread.currentThread(),
                        consumer -> new OutageLog("a server that the group %s needs".formatted(group)))
                .down(reasonOf(Causes.causeOf(thrown)));
    }

    public void up() {
        var outage = outages.remove(Thread.currentThread());
        if (outage != null) {
            outage.up();
        }
    }

    public List<String> waitingFor() {
        return outages.entrySet().stream()
                .filter(outage -> outage.getKey().isAlive())
                .flatMap(outage -> outage.getValue().waitingFor().stream())
                .distinct()
                .toList();
    }

    /// Joins the messages of all causes, because any of them may name the server.
    private static String reasonOf(Throwable thrown) {
        return Causes.causes(thrown)
                .map(cause -> Objects.requireNonNullElse(cause.getMessage(), cause.toString()))
                .distinct()
                .collect(Collectors.joining("; "));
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
}
