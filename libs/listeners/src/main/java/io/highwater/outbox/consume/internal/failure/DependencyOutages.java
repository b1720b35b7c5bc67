package io.highwater.outbox.consume.internal.failure;

import io.highwater.outbox.outage.Failure;
import io.highwater.outbox.outage.OutageLog;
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

/// Tracks outages of what a handler needs beside the listener's database and broker: a second database, Redis, another
/// cluster. The [OutageProbe] cannot ask those servers, so the exception decides.
///
/// Thread-safety: [#down] and [#up] by the thread that calls the handler; the rest by any.
public final class DependencyOutages {
    /// SQLSTATE of a connection that was not made: no server, rejected, too many clients, starting or stopping.
    private static final Set<String> NO_CONNECTION = Set.of("08001", "08004", "53300", "57P03");

    private static final String ABORTED = "25P02";

    private final boolean areWaitedFor;

    /// For each consumer or worker, because the success of one says nothing about the server that another needs.
    private final Map<Thread, OutageLog> outages = new ConcurrentHashMap<>();

    public DependencyOutages(boolean areWaitedFor) {
        this.areWaitedFor = areWaitedFor;
    }

    /// Whether what a handler threw says that a server is away.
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

    /// With its causes, because any of them may be the one that names the server.
    private static String reasonOf(Throwable thrown) {
        return Causes.causes(thrown)
                .map(cause -> Objects.requireNonNullElse(cause.getMessage(), cause.toString()))
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private static boolean hadNoConnection(Throwable cause) {
        return switch (cause) {
            // Also thrown for a savepoint in a transaction that has failed.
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

    /// A server has taken the request, and it was slow, in conflict, or for a wrong topic. If the server went down
    /// meanwhile, the next attempt gets no connection.
    private static boolean mayBelongToTheMessage(Throwable cause) {
        return cause instanceof SQLException
                || cause instanceof ConcurrencyFailureException
                || cause instanceof CannotCreateTransactionException
                || cause instanceof TransactionTimedOutException
                || cause instanceof UnknownTopicOrPartitionException
                || cause instanceof AuthorizationException
                // Kafka's producer tells a missing partition only in words.
                || (cause instanceof TimeoutException
                        && String.valueOf(cause.getMessage()).contains("with partition count"));
    }
}
