package io.highwater.outbox.participant;

import io.highwater.listeners.internal.retry.Causes;
import io.highwater.listeners.internal.transaction.AfterRollback;
import io.highwater.listeners.internal.transaction.HandlerTimeoutException;
import io.highwater.outbox.internal.outage.Failure;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Records that an action has run although its transaction was rolled back, because it may have called another
/// system. Only an outage or a conflict of the step's own database is excused, or each would need an operator.
///
/// Thread-safety: any thread, inside a transaction.
///
/// @param newTransactions begins a transaction even if one is bound to the thread
record RollbackRecorder(StepAttempts attempts, TransactionOperations newTransactions) {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackRecorder.class);

    /// The SQLSTATEs of the timeouts of a statement, an idle transaction and a whole one. The step itself was slow.
    private static final Set<String> TIMEOUTS = Set.of("57014", "25P03", "25P04");

    private static final Set<String> LOCK_NOT_AVAILABLE = Set.of("55P03");

    void run(StepId step, Runnable action) {
        var ofListener = AfterRollback.current();
        var attempt = new Attempt(step, ofListener.isPresent());
        TransactionSynchronizationManager.registerSynchronization(attempt);
        ofListener.ifPresent(callbacks -> callbacks.add(attempt::rolledBack));
        try {
            action.run();
        } catch (Exception | Error e) { // Kotlin throws checked exceptions undeclared.
            attempt.thrown = e;
            throw e;
        }
    }

    /// Watches the transaction of one action. Another thread reports the rollback of an abandoned handler.
    private final class Attempt implements TransactionSynchronization {
        private final StepId step;
        private final String commandId = StepId.currentCommandId();
        private final boolean isInTypedListener;
        private volatile @Nullable Throwable thrown;

        /// Whether an exception of a database is one of this database, and not of a second one.
        private volatile boolean isFailureOwn;

        Attempt(StepId step, boolean isInTypedListener) {
            this.step = step;
            this.isInTypedListener = isInTypedListener;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            isFailureOwn = true;
        }

        @Override
        public void beforeCompletion() {
            isFailureOwn = isFailureOwn || isAborted();
        }

        @Override
        public void afterCompletion(int status) {
            if (status != STATUS_COMMITTED && !isInTypedListener && (thrown == null || !isExcused(thrown))) {
                record(step, commandId);
            }
        }

        /// @param cause the reason of the rollback, which only a typed listener knows
        void rolledBack(Throwable cause) {
            // The timeout closes the connection, so the statement that follows a slow call seems to meet an outage.
            if (cause instanceof HandlerTimeoutException || !isExcused(Objects.requireNonNullElse(thrown, cause))) {
                record(step, commandId);
            }
        }

        private boolean isExcused(Throwable failure) {
            return has(failure, OptimisticLockingFailureException.class)
                    || (isFailureOwn && isOutageOrConflict(failure));
        }
    }

    private void record(StepId step, String commandId) {
        newTransactions.executeWithoutResult(_ -> {
            if (attempts.rolledBack(step, commandId) && attempts.isBlocked(step)) {
                LOG.error(
                        "{} has failed while it was compensated as never tried: check whether it had an effect outside this database",
                        step);
            }
        });
    }

    /// After a failed statement, PostgreSQL refuses all others.
    private boolean isAborted() {
        try {
            attempts.jdbc().sql("SELECT 1").query().singleValue();
            return false;
        } catch (DataAccessException | TransactionException _) {
            return true;
        }
    }

    private static boolean isOutageOrConflict(Throwable failure) {
        return has(failure, SQLException.class)
                && (Failure.of(failure) == Failure.INFRASTRUCTURE || hasState(failure, LOCK_NOT_AVAILABLE))
                && !hasState(failure, TIMEOUTS);
    }

    private static boolean has(Throwable failure, Class<? extends Throwable> cause) {
        return Causes.causes(failure).anyMatch(cause::isInstance);
    }

    private static boolean hasState(Throwable failure, Set<String> states) {
        return Causes.causes(failure)
                .anyMatch(cause ->
                        cause instanceof SQLException sql && states.contains(String.valueOf(sql.getSQLState())));
    }
}
