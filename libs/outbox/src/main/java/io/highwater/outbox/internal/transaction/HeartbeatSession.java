package io.highwater.outbox.internal.transaction;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The idle timeout and the heartbeats of one physical connection. See [TransactionHeartbeat].
///
/// Thread-safety: the connection's borrower begins and ends transactions; any thread may call the other methods.
final class HeartbeatSession {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatSession.class);

    /// Reads the existing timeout and the backend pid. A timeout of up to an hour is meant for hanging handlers,
    /// and heartbeats would defeat it. Another pid reveals a pooler like PgBouncer, which shares sessions.
    private static final String INSPECT = """
        SELECT setting::int BETWEEN 1 AND 3600000 AS has_limit, pg_backend_pid() AS pid
        FROM pg_settings WHERE name = 'idle_in_transaction_session_timeout'\
        """;

    /// The scope in which the timeout is set.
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

    /// The number of open transactions. It can be 2, as JPA may release the connection before completion.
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

    /// Sends a heartbeat if due. With a session timeout, this also covers transactions not managed by Spring.
    void beatIfOlderThan(Duration age, Executor executor) {
        boolean isLimited = scope == Scope.SESSION || (scope == Scope.LOCAL && transactions.get() > 0);
        if (isLimited && System.nanoTime() - beganNs >= age.toNanos() && beating.compareAndSet(false, true)) {
            executor.execute(this::beat);
        }
    }

    boolean isClosed() {
        return connection.getQueryExecutor().isClosed();
    }

    /// Chooses the scope before the transaction's first statement, so its own commit does not affect it.
    private Scope setUp() throws SQLException {
        var chosen = chooseScope();
        if (chosen == Scope.SESSION) {
            setTimeout(chosen);
        }
        connection.commit();
        return chosen;
    }

    /// Uses `SHOW`, because a query would take the transaction's snapshot.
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

    /// Sends a heartbeat with `isValid`, whose empty query begins no transaction and takes no snapshot. The
    /// driver's lock serializes it with the borrower's statements.
    private void beat() {
        try {
            if (isInTransaction() && !connection.isValid(0)) {
                connection.abort(Runnable::run); // The borrower missed this error, so its commit must fail.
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
