package io.highwater.outbox;

import java.sql.SQLException;
import java.util.function.BooleanSupplier;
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

/// Checks before the commit that a transaction which has run an application's code can still commit. A statement that
/// fails aborts its transaction, even if the code catches the exception. PostgreSQL then answers `COMMIT` with a
/// rollback, and the driver reports success.
///
/// Thread-safety: any thread.
public final class CommitCheck {
    private static final String IN_FAILED_SQL_TRANSACTION = "25P02";

    private final JdbcClient jdbc;
    private final BooleanSupplier isKnownAlive;

    /// A check that asks PostgreSQL's driver, and so takes no round trip unless the transaction has failed
    /// or has a timeout.
    public CommitCheck(DataSource database) {
        this.jdbc = JdbcClient.create(database);
        this.isKnownAlive = () -> isAlive(database);
    }

    /// A check that takes one round trip.
    public CommitCheck(JdbcClient jdbc) {
        this.jdbc = jdbc;
        this.isKnownAlive = () -> false;
    }

    /// Makes the commit of the current transaction throw [InvalidDataAccessApiUsageException] if it is aborted, and
    /// [QueryTimeoutException] if it is past its timeout.
    ///
    /// Call it after the application's code, so that it also follows that code's callbacks.
    ///
    /// @throws IllegalStateException without a transaction
    public void register() {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                if (!isKnownAlive.getAsBoolean()) {
                    requireAlive();
                }
            }
        });
    }

    /// PostgreSQL ends each of its answers with the state of the transaction.
    private static boolean isAlive(DataSource database) {
        if (TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder holder
                && holder.hasTimeout()) {
            return false; // Spring enforces a transaction's timeout at its statements, so this one gets the query.
        }
        var connection = DataSourceUtils.getConnection(database);
        try {
            var driver = connection.unwrap(BaseConnection.class);
            return !driver.isClosed() && driver.getTransactionState() != TransactionState.FAILED;
        } catch (SQLException e) { // The pool has closed the connection, or hides the driver. The query will tell.
            return false;
        } finally {
            DataSourceUtils.releaseConnection(connection, database);
        }
    }

    /// Throws no `TransactionException`: Spring would skip the rollback, so that JDBC would commit when the connection
    /// is released, and Hibernate would keep the connection.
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
                            + " Use ON CONFLICT, or a NESTED transaction around the statement.",
                    e);
        }
    }
}
