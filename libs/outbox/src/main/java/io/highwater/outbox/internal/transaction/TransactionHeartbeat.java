package io.highwater.outbox.internal.transaction;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.postgresql.core.BaseConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Makes PostgreSQL terminate the transactions of a frozen or unreachable instance, which releases their locks.
/// `idle_in_transaction_session_timeout` alone would also terminate those of a handler that waits for a slow server, so
/// long-running transactions send heartbeats.
///
/// Thread-safety: any thread.
public final class TransactionHeartbeat implements AutoCloseable {
    /// The name of the transactions that listeners and sagas begin.
    public static final String LIBRARY_TRANSACTION = "highwater";

    private static final Logger LOG = LoggerFactory.getLogger(TransactionHeartbeat.class);
    private static final int BEATS_PER_TIMEOUT = 5;

    /// Creates platform threads, because CPU-bound handlers could starve virtual threads.
    private static final ThreadFactory THREADS =
            Thread.ofPlatform().daemon().name("highwater-heartbeat-", 0).factory();

    private final DataSource database;
    private final Duration timeout;
    private final Duration interval;
    private final boolean allTransactions;
    private final Map<BaseConnection, HeartbeatSession> sessions = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(THREADS);

    /// Runs heartbeats in parallel, because each blocks while a statement runs in its session.
    private final ExecutorService beats = Executors.newCachedThreadPool(THREADS);

    /// @param timeout the idle time after which a transaction is terminated; 0 disables it
    /// @param allTransactions false to cover only transactions named [#LIBRARY_TRANSACTION], at one round trip each
    @SuppressWarnings("FutureReturnValueIgnored") // The task runs until the timer is shut down.
    public TransactionHeartbeat(
            DataSource database, TransactionWatch watch, Duration timeout, boolean allTransactions) {
        // Unwraps a transaction-aware proxy.
        this.database = Objects.requireNonNull(new DataSourceTransactionManager(database).getDataSource());
        this.timeout = timeout;
        this.interval = timeout.dividedBy(BEATS_PER_TIMEOUT);
        this.allTransactions = allTransactions;
        if (timeout.isPositive()) {
            watch.onBegin(this::begun);
            timer.scheduleWithFixedDelay(this::beat, 0, interval.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void begun(TransactionExecution transaction, ConnectionHolder holder) {
        if (!holder.equals(TransactionSynchronizationManager.getResource(database))) {
            return;
        }
        try {
            if (isCovered(transaction, holder) && holder.getConnection().isWrapperFor(BaseConnection.class)) {
                limit(holder.getConnection().unwrap(BaseConnection.class));
            }
        } catch (SQLException | RuntimeException e) { // A throw would skip Spring's clean-up; later SQL fails anyway.
            LOG.warn("could not set idle_in_transaction_session_timeout for a transaction: {}", e.getMessage());
        }
    }

    /// Excludes the application's lazy connections, which must stay lazy until their database is chosen.
    private boolean isCovered(TransactionExecution transaction, ConnectionHolder holder) {
        return transaction.getTransactionName().equals(LIBRARY_TRANSACTION)
                || (allTransactions && !(holder.getConnection() instanceof ConnectionProxy));
    }

    private void limit(BaseConnection connection) throws SQLException {
        var session = sessions.computeIfAbsent(connection, it -> new HeartbeatSession(it, timeout, allTransactions));
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                session.endTransaction();
            }
        });
        session.beginTransaction();
    }

    private void beat() {
        sessions.values().removeIf(HeartbeatSession::isClosed);
        sessions.values().forEach(session -> session.beatIfOlderThan(interval, beats));
    }

    @Override
    public void close() {
        timer.shutdown();
        beats.shutdown();
    }
}
