package io.highwater.outbox.participant;

import io.highwater.listeners.internal.retry.Causes;
import io.highwater.listeners.internal.transaction.AfterRollback;
import io.highwater.listeners.internal.transaction.HandlerTimeoutException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Records that an action has run although its transaction was rolled back, because it may have called another
/// system. A failure of the step's own database is not recorded, or each outage would need an operator.
///
/// Thread-safety: any thread, inside a transaction.
///
/// @param newTransactions begins a transaction even if one is bound to the thread
record RollbackRecorder(StepAttempts attempts, TransactionOperations newTransactions) {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackRecorder.class);

    private enum Action {
        RETURNED_OR_RUNNING,
        THREW,
        FAILED_IN_OWN_DATABASE
    }

    <R> R run(StepId step, Supplier<R> action) {
        var commandId = StepId.currentCommandId();
        var state = new AtomicReference<>(Action.RETURNED_OR_RUNNING);
        afterRollback(cause -> {
            if (cause.map(it -> mayHaveHadAnEffect(state.get(), it)).orElse(state.get() == Action.THREW)) {
                record(step, commandId);
            }
        });
        try {
            return action.get();
        } catch (Exception | Error e) { // Kotlin throws checked exceptions undeclared.
            state.set(isConflict(e) || (isSql(e) && isAborted()) ? Action.FAILED_IN_OWN_DATABASE : Action.THREW);
            throw e;
        }
    }

    /// @param callback gets the cause of the rollback, which only a typed listener knows
    private static void afterRollback(Consumer<Optional<Throwable>> callback) {
        AfterRollback.current()
                .ifPresentOrElse(
                        ofListener -> ofListener.add(cause -> callback.accept(Optional.of(cause))),
                        () -> TransactionSynchronizationManager.registerSynchronization(
                                new TransactionSynchronization() {
                                    @Override
                                    public void afterCompletion(int status) {
                                        if (status == STATUS_ROLLED_BACK) {
                                            callback.accept(Optional.empty());
                                        }
                                    }
                                }));
    }

    private static boolean mayHaveHadAnEffect(Action action, Throwable cause) {
        return switch (action) {
            case THREW -> true;
            // The timeout closes the connection, so the statement that follows a slow call fails.
            case FAILED_IN_OWN_DATABASE -> cause instanceof HandlerTimeoutException;
            case RETURNED_OR_RUNNING -> !isSql(cause) && !isConflict(cause);
        };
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

    private static boolean isSql(Throwable thrown) {
        return Causes.causes(thrown).anyMatch(SQLException.class::isInstance);
    }

    private static boolean isConflict(Throwable thrown) {
        return Causes.causes(thrown).anyMatch(OptimisticLockingFailureException.class::isInstance);
    }

    /// Tells this database from a second one: after a failed statement, PostgreSQL refuses all others.
    private boolean isAborted() {
        try {
            attempts.jdbc().sql("SELECT 1").query().singleValue();
            return false;
        } catch (DataAccessException _) {
            return true;
        }
    }
}
