package io.highwater.outbox;

import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.simple.JdbcClient;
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

    public CommitCheck(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Makes the commit of the current transaction throw [InvalidDataAccessApiUsageException] if it is aborted.
    /// Costs one round trip. Call it after the application's code, so that it also follows that code's callbacks.
    ///
    /// @throws IllegalStateException without a transaction
    public void register() {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                requireAlive();
            }
        });
    }

    private void requireAlive() {
        try {
            jdbc.sql("SELECT 1").query().singleValue();
        } catch (UncategorizedSQLException e) {
            var refusal = e.getSQLException();
            if (refusal == null || !IN_FAILED_SQL_TRANSACTION.equals(refusal.getSQLState())) {
                throw e;
            }
            // No TransactionException: Spring would skip the rollback, and Hibernate would keep the connection.
            throw new InvalidDataAccessApiUsageException(
                    "A statement failed and its exception was caught, but PostgreSQL has aborted the transaction."
                            + " Use ON CONFLICT, or a NESTED transaction around the statement.",
                    e);
        }
    }
}
