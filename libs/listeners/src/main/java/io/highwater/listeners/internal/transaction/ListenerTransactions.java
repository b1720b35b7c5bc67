package io.highwater.listeners.internal.transaction;

import io.highwater.outbox.internal.transaction.CommitCheck;
import io.highwater.outbox.internal.transaction.TransactionGuard;
import io.highwater.outbox.schema.SetupException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.DefaultTransactionAttribute;
import org.springframework.transaction.support.AbstractTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Runs handlers in database transactions. Whatever a handler catches, throws or waits for, the caller reliably learns
/// whether its work was committed.
///
/// Thread-safety: any thread.
public final class ListenerTransactions {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerTransactions.class);

    private final HandlerTransaction byDefault;
    private final HandlerTransaction readCommitted;
    private final DataSource database;
    private final JdbcClient jdbc;
    private final CommitCheck commitCheck;
    private final TransactionGuard guard;
    private final HandlerTimeout timeout;

    public ListenerTransactions(
            PlatformTransactionManager manager, DataSource database, TransactionGuard guard, HandlerTimeout timeout) {
        this.byDefault = new HandlerTransaction("the handler", manager, new DefaultTransactionAttribute());
        var latestRows = new DefaultTransactionAttribute();
        latestRows.setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED);
        this.readCommitted = new HandlerTransaction("the handler", manager, latestRows);
        this.database = database;
        this.jdbc = JdbcClient.create(database);
        this.commitCheck = new CommitCheck(database);
        this.guard = guard;
        this.timeout = timeout;
    }

    public HandlerTimeout timeout() {
        return timeout;
    }

    /// Returns the transaction of a handler without `@Transactional`.
    public HandlerTransaction byDefault() {
        return byDefault;
    }

    /// Returns a transaction that sees what others commit while it waits for a lock, whatever the database's default.
    public HandlerTransaction readCommitted() {
        return readCommitted;
    }

    /// @throws SetupException if the primary transaction manager does not manage the inbox's data source
    public void checkManager() {
        byDefault.template().executeWithoutResult(status -> requireOwnTransaction());
    }

    /// Whether the handler's transaction manager manages the inbox's data source.
    boolean coversInbox(HandlerTransaction transaction) {
        return transaction.template().execute(status -> guard.isOwnTransaction());
    }

    /// Requires a transaction on the inbox's data source, or an inbox row would survive its handler's rollback.
    private void requireOwnTransaction() {
        if (!guard.isOwnTransaction()) {
            throw new SetupException("The primary transaction manager is not that of the primary data source:"
                    + " put @Primary on the inbox's data source and on its manager.");
        }
    }

    /// Runs `work` in a default transaction, like [#execute(HandlerTransaction, String, String, Consumer)].
    public void execute(String group, String subject, Consumer<TransactionStatus> work) {
        execute(byDefault, group, subject, work);
    }

    /// Runs `work` in a transaction. Throws unless the commit is certain, or `work` has requested the rollback.
    ///
    /// @param subject a description of the work, for health details and error messages
    public void execute(
            HandlerTransaction transaction, String group, String subject, Consumer<TransactionStatus> work) {
        var run = timeout.begin(group, subject);
        var completion = new Completion(run, subject);
        var rollbackCause = new RollbackCause();
        try (run) {
            transaction.template().executeWithoutResult(status -> {
                requireOwnTransaction();
                TransactionSynchronizationManager.registerSynchronization(completion);
                TransactionSynchronizationManager.registerSynchronization(rollbackCause);
                TransactionSynchronizationManager.registerSynchronization(run.afterRollback);
                completion.pooled = DataSourceUtils.getConnection(database);
                completion.backend = Backend.of(completion.pooled);
                run.uses(completion.pooled, completion.backend);
                work.accept(status);
                failIfDoomed(transaction, status, rollbackCause);
                commitCheck.register();
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        // Spring's JDBC manager would commit despite a mark that an earlier callback has caused.
                        failIfDoomed(transaction, status, rollbackCause);
                    }
                });
            });
        } catch (Exception | StackOverflowError | AssertionError e) { // Kotlin throws checked exceptions undeclared.
            if (completion.committed) {
                logFailedCallback(subject + " in the group " + group, e);
                return;
            }
            if (completion.backend != null) {
                completion.backend.cancelAbandonedStatement(jdbc);
            }
            run.afterRollback.run(run.timedOut().map(Throwable.class::cast).orElse(e));
            run.throwIfAborted();
            throw e;
        }
    }

    /// Throws the best explanation if code that has joined the transaction has marked it as rollback-only.
    private void failIfDoomed(HandlerTransaction transaction, TransactionStatus status, RollbackCause cause) {
        if (status instanceof AbstractTransactionStatus own && own.isGlobalRollbackOnly()) {
            throw cause.failure().orElseGet(() -> {
                commitCheck.run(); // It throws if a statement has failed, and names that error.
                return new InvalidDataAccessApiUsageException(
                        ("The transaction of %s was marked as rollback-only: by setRollbackOnly(), or by an exception"
                                        + " that was caught around a TransactionTemplate or an EntityManager.")
                                .formatted(transaction));
            });
        }
    }

    static void logFailedCallback(String subject, Throwable thrown) {
        LOG.error("a callback failed after the commit of {}", subject, thrown);
    }

    /// Makes the remaining statements of the current transaction fail instead of waiting for another's lock.
    public void stopWaitingForLocks() {
        jdbc.sql("SET LOCAL lock_timeout = '10ms'").update();
    }

    /// Restarts the timeout of the current transaction, for its next handler or callback.
    ///
    /// @param subject a description of the work, for health details and error messages
    public void restartTimeout(String subject) {
        timeout.current().restart(subject);
    }

    /// Restarts the timeout for the next handler.
    ///
    /// @throws org.springframework.transaction.TransactionTimedOutException if the transaction was aborted already
    public void beginHandler(String subject) {
        restartTimeout(subject);
        timeout.current().throwIfAborted();
    }

    /// Notes the outcome, and gives the callbacks of each phase their own time. It is registered before them.
    private static final class Completion implements TransactionSynchronization {
        private final HandlerTimeout.Run run;
        private final String subject;
        private @Nullable Connection pooled;
        private @Nullable Backend backend;
        private boolean committed;

        Completion(HandlerTimeout.Run run, String subject) {
            this.run = run;
            this.subject = subject;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            run.restart(subject);
        }

        @Override
        public void afterCommit() {
            run.committed();
            run.restart(subject);
        }

        @Override
        public void afterCompletion(int status) {
            committed = status == STATUS_COMMITTED;
            run.uses(null, null); // The connection goes back to the pool next.
            run.restart(subject);
            if (!committed && pooled != null) {
                rollback(pooled);
            }
        }

        /// Spring skips the rollback if a callback throws a `TransactionException`, as a statement does after the
        /// timeout. JDBC would then commit when the connection is released, and Hibernate would keep it.
        /// After a real rollback, this does nothing.
        ///
        /// @param pooled the pool's proxy, which refuses calls once another thread may have the connection
        private static void rollback(Connection pooled) {
            try {
                pooled.rollback();
            } catch (SQLException e) { // closed or released, which has ended the transaction
                LOG.debug("could not roll back the transaction of a handler", e);
            }
            PersistenceContexts.rollback();
        }
    }
}
