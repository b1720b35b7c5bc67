package io.highwater.outbox.participant;

import io.highwater.listeners.internal.retry.Causes;
import io.highwater.listeners.internal.transaction.AfterRollback;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
    private enum Action {
        RETURNED_OR_RUNNING,
        THREW,
        FAILED_IN_OWN_DATABASE
    }

    <R> R run(StepId step, Supplier<R> action) {
        var commandId = StepId.currentCommandId();
        var state = new AtomicReference<>(Action.RETURNED_OR_RUNNING);
        afterRollback(isOfDatabase -> {
            if (state.get() == Action.THREW || (state.get() == Action.RETURNED_OR_RUNNING && !isOfDatabase)) {
                newTransactions.executeWithoutResult(_ -> attempts.rolledBack(step, commandId));
            }
        });
        try {
            return action.get();
        } catch (Exception | Error e) { // Kotlin throws checked exceptions undeclared.
            state.set(isConflict(e) || (isSql(e) && isAborted()) ? Action.FAILED_IN_OWN_DATABASE : Action.THREW);
            throw e;
        }
    }

    /// @param callback is told whether the database has caused the rollback, or may have: only a typed listener knows
    private static void afterRollback(Consumer<Boolean> callback) {
        AfterRollback.current()
                .ifPresentOrElse(
                        ofListener -> ofListener.add(failure -> callback.accept(isSql(failure) || isConflict(failure))),
                        () -> TransactionSynchronizationManager.registerSynchronization(
                                new TransactionSynchronization() {
                                    @Override
                                    public void afterCompletion(int status) {
                                        if (status == STATUS_ROLLED_BACK) {
                                            callback.accept(true);
                                        }
                                    }
                                }));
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
