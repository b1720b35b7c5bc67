package io.highwater.outbox.transaction;

import java.sql.Connection;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Commits statements that run outside of a transaction, also if the pool has auto-commit off. It begins no
/// transaction, so the work may begin one with any manager, or be called in one.
///
/// Thread-safety: any thread.
public final class AutoCommit implements TransactionOperations {
    private final JdbcTemplate jdbc;
    private final TransactionTemplate oneConnection;

    public AutoCommit(DataSource database) {
        this.jdbc = new JdbcTemplate(database);
        this.oneConnection = new TransactionTemplate(
                new DataSourceTransactionManager(database),
                new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_SUPPORTS));
    }

    @Override
    public <T extends @Nullable Object> T execute(TransactionCallback<T> work) {
        return oneConnection.execute(scope -> {
            if (TransactionSynchronizationManager.isActualTransactionActive()
                    || jdbc.execute(Connection::getAutoCommit)) {
                return work.doInTransaction(scope);
            }
            // While the callback has the connection, Spring keeps it for this thread, also across a transaction.
            return jdbc.execute((ConnectionCallback<T>) connection -> {
                connection.setAutoCommit(true);
                try {
                    return work.doInTransaction(scope);
                } finally {
                    connection.setAutoCommit(false);
                }
            });
        });
    }
}
