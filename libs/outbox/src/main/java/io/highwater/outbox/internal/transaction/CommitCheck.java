package io.highwater.outbox.internal.transaction;

import java.sql.SQLException;
import javax.sql.DataSource;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Checks before the commit that a transaction which has run application code can still commit. A failed statement
/// aborts its transaction, even if the code catches the exception. PostgreSQL then responds to `COMMIT` with a
/// rollback, and the driver reports success.
///
/// Thread-safety: any thread.
public final class CommitCheck {
    private static final String IN_FAILED_SQL_TRANSACTION = "25P02";

    private final JdbcClient jdbc;
    private final DataSource database;

    /// Creates a check that reads the driver's state. Only a transaction that has failed or has a timeout costs a
    /// round trip.
    public CommitCheck(DataSource database) {
        this.jdbc = JdbcClient.create(database);
        this.database = database;
    }

    /// Makes the commit of the current transaction throw [InvalidDataAccessApiUsageException] if it is aborted, and
    /// [QueryTimeoutException] if it is past its timeout.
    ///
    /// Call this after the application's code, so that the check also runs after that code's synchronizations.
    ///
    /// @throws IllegalStateException if no transaction is active
    public void register() {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                run();
            }
        });
    }

    /// Checks the current transaction now, and throws what [#register] lets its commit throw.
    public void run() {
        if (!isKnownAlive()) {
            requireAlive();
        }
    }

    /// Reads the transaction state from the driver, which receives it with every response from PostgreSQL.
    private boolean isKnownAlive() {
        if (TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder holder
                && holder.hasTimeout()) {
            return false; // Forces the query, because Spring enforces a transaction's timeout only at statements.
        }
        var connection = DataSourceUtils.getConnection(database);
        try {
            var driver = connection.unwrap(BaseConnection.class);
            return !driver.isClosed() && driver.getTransactionState() != TransactionState.FAILED;
        } catch (SQLException e) { // The pool closed the connection or hides the driver. Fall back to the query.
            return false;
        } finally {
            DataSourceUtils.releaseConnection(connection, database);
        }
    }

    /// Runs a test query. It must not throw a `TransactionException`: Spring would skip the rollback, JDBC would
    /// commit when the connection is released, and Hibernate would keep the connection.
    private void requireAlive() {
        try {
            jdbc.sql("SELECT 1").query().singleValue();
        } catch (TransactionTimedOutException e) {
            throw new QueryTimeoutException("The transaction has timed out before its commit", e);
        } catch (UncategorizedSQLException e) {
            var refusal = e.getSQLException();
            if (refusal == null || !IN_FAILED_SQL_TRANSACTION.equals(refusal.getSQLState())) {
                throw e;
            }
            throw new InvalidDataAccessApiUsageException(
                    "A statement failed and its exception was caught, but PostgreSQL has aborted the transaction."
                            + " Use ON CONFLICT, or a NESTED transaction around the statement. It failed with "
                            + e.getMostSpecificCause(),
                    e);
        }
    }
}
