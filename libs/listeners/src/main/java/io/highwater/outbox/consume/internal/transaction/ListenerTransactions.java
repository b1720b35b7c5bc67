package io.highwater.outbox.consume.internal.transaction;

import io.highwater.outbox.CommitCheck;
import io.highwater.outbox.schema.SetupException;
import io.highwater.outbox.transaction.TransactionGuard;
import io.highwater.outbox.transaction.TransactionHeartbeat;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Runs handlers in database transactions. Whatever a handler catches, throws or waits for, the caller reliably learns
/// whether its work was committed.
///
/// Thread-safety: any thread.
public final class ListenerTransactions {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerTransactions.class);

    private final TransactionTemplate transactions;
    private final DataSource database;
    private final JdbcClient jdbc;
    private final CommitCheck commitCheck;
    private final TransactionGuard guard;
    private final HandlerTimeout timeout;

    public ListenerTransactions(
            PlatformTransactionManager manager, DataSource database, TransactionGuard guard, HandlerTimeout timeout) {
        this.transactions = new TransactionTemplate(manager);
        this.transactions.setName(TransactionHeartbeat.LIBRARY_TRANSACTION);
        this.database = database;
        this.jdbc = JdbcClient.create(database);
        this.commitCheck = new CommitCheck(database);
        this.guard = guard;
        this.timeout = timeout;
    }

    public HandlerTimeout timeout() {
        return timeout;
    }

    /// @throws SetupException if the transaction manager does not manage the inbox's data source
    public void checkManager() {
        transactions.executeWithoutResult(transaction -> requireOwnTransaction());
    }

    /// Requires a transaction on the inbox's data source, or an inbox row would survive its handler's rollback.
    private void requireOwnTransaction() {
        if (!guard.isOwnTransaction()) {
            throw new SetupException("The primary transaction manager is not that of the primary data source:"
                    + " put @Primary on the inbox's data source and on its manager.");
        }
    }

    /// Runs `work` in a transaction. Throws unless the commit is certain, or `work` has requested the rollback.
    ///
    /// @param subject a description of the work, for health details and error messages
    public void execute(String group, String subject, Consumer<TransactionStatus> work) {
        var run = timeout.begin(group, subject);
        var completion = new Completion(run);
        try (run) {
            transactions.executeWithoutResult(transaction -> {
                requireOwnTransaction();
                TransactionSynchronizationManager.registerSynchronization(completion);
                completion.backend = Backend.of(DataSourceUtils.getConnection(database));
                run.uses(completion.backend);
                work.accept(transaction);
                commitCheck.register();
            });
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            if (!completion.committed) {
                if (completion.backend != null) {
                    completion.backend.cancelAbandonedStatement(jdbc);
                }
                run.throwIfAborted();
                throw e;
            }
            LOG.atError()
                    .addKeyValue("group", group)
                    .setCause(e)
                    .log("a callback failed after the commit of {} in the group {}", subject, group);
        }
    }

    /// Restarts the timeout for the current transaction's next handler, and again for its callbacks.
    ///
    /// @param subject a description of the work, for health details and error messages
    public void beginHandler(String subject) {
        var run = timeout.current();
        run.restart(subject);
        run.throwIfAborted();
        TransactionSynchronizationManager.registerSynchronization(new TimeoutRestart(run, subject));
    }

    /// Restarts the timeout before a handler's synchronizations, as Spring calls them in the order of registration.
    private record TimeoutRestart(HandlerTimeout.Run run, String subject) implements TransactionSynchronization {
        @Override
        public void beforeCommit(boolean readOnly) {
            run.restart(subject);
        }

        @Override
        public void afterCommit() {
            run.restart(subject);
        }

        @Override
        public void afterCompletion(int status) {
            run.restart(subject);
        }
    }

    private static final class Completion implements TransactionSynchronization {
        private final HandlerTimeout.Run run;
        private @Nullable Backend backend;
        private boolean committed;

        Completion(HandlerTimeout.Run run) {
            this.run = run;
        }

        @Override
        public void afterCompletion(int status) {
            committed = status == STATUS_COMMITTED;
            run.uses(null); // The connection goes back to the pool next.
        }
    }
}
