package io.highwater.outbox.internal.transaction;

import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;

/// Rejects a write that would not commit or roll back with the caller's transaction. It needs no round trip.
///
/// Thread-safety: any thread.
public final class TransactionGuard {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionGuard.class);
    private static final boolean HAS_JPA = ClassUtils.isPresent(
            "org.springframework.orm.jpa.EntityManagerHolder", TransactionGuard.class.getClassLoader());

    private final DataSource database;
    private final TransactionWatch watch;
    private final TransactionTemplate joining;
    private final @Nullable JpaTransactions jpa;

    public TransactionGuard(DataSource database, TransactionWatch watch) {
        var manager = new DataSourceTransactionManager(database);
        this.database = Objects.requireNonNull(manager.getDataSource()); // Unwraps a transaction-aware proxy.
        this.watch = watch;
        this.jpa = HAS_JPA ? new JpaTransactions(this.database) : null;
        this.joining = new TransactionTemplate(
                manager, new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_MANDATORY));
    }

    /// @param write the start of the exception message, such as `BookLent.v1 was appended to the outbox`
    /// @throws IllegalStateException unless this thread has a transaction of the data source that has not ended
    public void require(String write) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException(write + " outside of a transaction");
        }
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            throw ended(write);
        }
        if (!isOwnTransaction()) {
            throw new IllegalStateException(write + " in a transaction of another data source than the outbox's");
        }
        switch (connection().map(this::stateOf).orElse(TransactionWatch.State.UNKNOWN)) {
            case OPEN -> {}
            case ENDED -> throw ended(write);
            case UNKNOWN -> TransactionSynchronizationManager.registerSynchronization(new LateWrite(write));
        }
    }

    /// Returns whether the current transaction, or an enclosing one, belongs to the data source.
    public boolean isOwnTransaction() {
        return watch.usesJta() || connection().filter(this::isTransactional).isPresent();
    }

    private TransactionWatch.State stateOf(ConnectionHolder connection) {
        return jpa != null && !connection.isSynchronizedWithTransaction() && jpa.haveEnded()
                ? TransactionWatch.State.ENDED
                : watch.stateOf(connection);
    }

    private Optional<ConnectionHolder> connection() {
        return Optional.ofNullable((ConnectionHolder) TransactionSynchronizationManager.getResource(database));
    }

    /// Excludes a connection that a query bound within another data source's transaction, which is synchronized.
    /// The connection of a JPA transaction is not synchronized, and that of a JDBC transaction can be joined.
    private boolean isTransactional(ConnectionHolder connection) {
        return watch.stateOf(connection) != TransactionWatch.State.UNKNOWN
                || !connection.isSynchronizedWithTransaction()
                || canJoin();
    }

    private boolean canJoin() {
        try {
            return joining.execute(transaction -> true);
        } catch (IllegalTransactionStateException e) {
            return false;
        }
    }

    private static IllegalStateException ended(String write) {
        return new IllegalStateException(write
                + " in a transaction that has ended: use the phase BEFORE_COMMIT, or the propagation REQUIRES_NEW");
    }

    /// Logs an error for a write after the commit, in transactions that [TransactionWatch] does not track.
    private static final class LateWrite implements TransactionSynchronization {
        private final String write;
        private boolean inTime;

        LateWrite(String write) {
            this.write = write;
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void afterCommit() {
            inTime = true;
        }

        @Override
        public void afterCompletion(int status) {
            if (status == STATUS_COMMITTED && !inTime) {
                LOG.error(
                        "{} after its commit, and may be lost. Make the transaction manager a bean to have this"
                                + " refused.",
                        write);
            }
        }
    }
}
