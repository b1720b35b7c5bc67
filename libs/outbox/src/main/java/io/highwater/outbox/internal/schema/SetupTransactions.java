package io.highwater.outbox.internal.schema;

import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionTemplate;

/// Runs setup transactions, serialized by an advisory lock across all instances and services of a database.
public final class SetupTransactions {
    /// The advisory lock key ("hwschema" in ASCII).
    private static final long LOCK = 0x6877736368656d61L;

    private final JdbcTemplate statements;
    private final TransactionOperations transactions;

    public SetupTransactions(DataSource database) {
        this.statements = new JdbcTemplate(database);
        this.transactions = new TransactionTemplate(new JdbcTransactionManager(database));
    }

    public void run(Runnable change) {
        transactions.executeWithoutResult(transaction -> {
            // Overrides the pool's default: statements after the lock must see the previous holder's changes.
            statements.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
            // An instance that becomes unreachable while it holds the lock must not block the others' startup.
            statements.execute("SET LOCAL idle_in_transaction_session_timeout = '1min'");
            statements.execute("SELECT pg_advisory_xact_lock(%s)".formatted(LOCK));
            change.run();
        });
    }
}
