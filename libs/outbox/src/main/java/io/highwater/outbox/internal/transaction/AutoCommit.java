package io.highwater.outbox.internal.transaction;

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

/// Commits statements that run outside a transaction, even if the pool has auto-commit off. It begins no transaction,
/// so the callback may begin one with any transaction manager, or run inside one. Outside one, the callback is
/// [repeated][RepeatedTransactions] after a serialization failure.
///
/// Thread-safety: any thread.
public final class AutoCommit implements TransactionOperations {
    private final JdbcTemplate jdbc;
    private final TransactionOperations oneConnection;

    public AutoCommit(DataSource database) {
        this.jdbc = new JdbcTemplate(database);
        this.oneConnection = new RepeatedTransactions(new TransactionTemplate(
                new DataSourceTransactionManager(database),
                new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_SUPPORTS)));
    }

    @Override
    public <T extends @Nullable Object> T execute(TransactionCallback<T> work) {
        return oneConnection.execute(scope -> {
            if (TransactionSynchronizationManager.isActualTransactionActive()
                    || jdbc.execute(Connection::getAutoCommit)) {
                return work.doInTransaction(scope);
            }
            // During this callback, Spring keeps the connection bound to the thread, even across a transaction.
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
