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

/// The transactions in which handlers run. Whatever a handler catches, throws or waits for, the caller learns whether
/// its work is committed.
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

    /// @throws SetupException unless the manager's transactions are of the inbox's database
    public void checkManager() {
        transactions.executeWithoutResult(transaction -> requireOwnTransaction());
    }

    /// Otherwise the inbox would keep a message whose handler is rolled back.
    private void requireOwnTransaction() {
        if (!guard.isOwnTransaction()) {
            throw new SetupException("The primary transaction manager is not that of the primary data source:"
                    + " put @Primary on the inbox's data source and on its manager.");
        }
    }

    /// Throws unless the transaction is known to be committed, or `work` has asked for the rollback.
    ///
    /// @param subject what it works on, for health and errors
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

    /// Gives the next handler of the current transaction the whole time limit, and the same to its callbacks.
    ///
    /// @param subject what it works on, for health and errors
    public void beginHandler(String subject) {
        var run = timeout.current();
        run.restart(subject);
        run.throwIfAborted();
        TransactionSynchronizationManager.registerSynchronization(new TimeoutRestart(run, subject));
    }

    /// Spring calls synchronizations in the order of their registration, so this one precedes those of its handler.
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
