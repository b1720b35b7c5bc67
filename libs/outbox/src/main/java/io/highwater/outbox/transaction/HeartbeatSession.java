package io.highwater.outbox.transaction;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The timeout and the heartbeats of one connection of the driver. See [TransactionHeartbeat].
///
/// Thread-safety: the connection's borrower begins and ends transactions; the rest is for any thread.
final class HeartbeatSession {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatSession.class);

    /// A limit of up to an hour is meant for handlers that hang, and heartbeats would defeat it. A pooler such as
    /// PgBouncer gives the driver a process id of its own, and other clients this session.
    private static final String INSPECT = """
        SELECT setting::int BETWEEN 1 AND 3600000 AS has_limit, pg_backend_pid() AS pid
        FROM pg_settings WHERE name = 'idle_in_transaction_session_timeout'\
        """;

    /// How the timeout is set.
    private enum Scope {
        UNKNOWN,
        NONE,
        LOCAL,
        SESSION
    }

    private final BaseConnection connection;
    private final Duration timeout;
    private final boolean allTransactions;
    private final AtomicBoolean beating = new AtomicBoolean();

    /// Can be two: JPA may return the connection to the pool before the end is told.
    private final AtomicInteger transactions = new AtomicInteger();

    private volatile Scope scope = Scope.UNKNOWN;
    private volatile long beganNs;

    HeartbeatSession(BaseConnection connection, Duration timeout, boolean allTransactions) {
        this.connection = connection;
        this.timeout = timeout;
        this.allTransactions = allTransactions;
    }

    void beginTransaction() throws SQLException {
        beganNs = System.nanoTime();
        transactions.incrementAndGet();
        if (scope == Scope.UNKNOWN && !connection.getAutoCommit()) {
            scope = isInTransaction() ? chooseScopeInTransaction() : setUp();
        }
        if (scope == Scope.LOCAL) {
            setTimeout(scope);
        }
    }

    void endTransaction() {
        transactions.decrementAndGet();
    }

    /// With the timeout on the session, this also serves transactions that Spring does not know of.
    void beatIfOlderThan(Duration age, Executor executor) {
        boolean isLimited = scope == Scope.SESSION || (scope == Scope.LOCAL && transactions.get() > 0);
        if (isLimited && System.nanoTime() - beganNs >= age.toNanos() && beating.compareAndSet(false, true)) {
            executor.execute(this::beat);
        }
    }

    boolean isClosed() {
        return connection.getQueryExecutor().isClosed();
    }

    /// The driver begins with the first statement. Before that, one of our own leaves no trace in the transaction.
    private Scope setUp() throws SQLException {
        var chosen = chooseScope();
        if (chosen == Scope.SESSION) {
            setTimeout(chosen);
        }
        connection.commit();
        return chosen;
    }

    /// A query would take the transaction's snapshot.
    private Scope chooseScopeInTransaction() throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("SHOW idle_in_transaction_session_timeout")) {
            return row.next() && row.getString(1).equals("0") ? Scope.LOCAL : Scope.NONE;
        }
    }

    private Scope chooseScope() throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery(INSPECT)) {
            if (!row.next() || row.getBoolean("has_limit")) {
                return Scope.NONE;
            }
            return allTransactions && row.getInt("pid") == connection.getBackendPID() ? Scope.SESSION : Scope.LOCAL;
        }
    }

    private void setTimeout(Scope within) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("SET %s idle_in_transaction_session_timeout = %s".formatted(within, timeout.toMillis()));
        }
    }

    /// `isValid` sends an empty query, which begins no transaction and takes no snapshot. The driver's lock puts it
    /// between the borrower's statements.
    private void beat() {
        try {
            if (isInTransaction() && !connection.isValid(0)) {
                connection.abort(Runnable::run); // After an error that only we have seen, no commit may seem to work.
            }
        } catch (SQLException e) {
            LOG.atDebug().setCause(e).log("could not close a broken connection");
        } finally {
            beating.set(false);
        }
    }

    private boolean isInTransaction() {
        return connection.getTransactionState() != TransactionState.IDLE;
    }
}
