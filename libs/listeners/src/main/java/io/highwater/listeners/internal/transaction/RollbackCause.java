package io.highwater.listeners.internal.transaction;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Remembers the exception that has marked a listener's transaction as rollback-only. If the handler catches that
/// exception, Spring reports only the mark. As a synchronization, it is hidden from inner transactions.
///
/// Thread-safety: the transaction's thread.
final class RollbackCause implements TransactionSynchronization {
    private @Nullable InvalidDataAccessApiUsageException failure;

    /// Returns that of the current transaction, or empty if no listener has begun it.
    static Optional<RollbackCause> current() {
        return TransactionSynchronizationManager.isSynchronizationActive()
                ? TransactionSynchronizationManager.getSynchronizations().stream()
                        .filter(RollbackCause.class::isInstance)
                        .map(RollbackCause.class::cast)
                        .findFirst()
                : Optional.empty();
    }

    /// Keeps the first exception, because later ones may only be its consequences.
    void record(String method, Throwable thrown) {
        if (failure == null) {
            failure = new InvalidDataAccessApiUsageException(
                    ("%s threw %s. The exception was caught, but it had marked the transaction as rollback-only."
                                    + " Give that method noRollbackFor, or the propagation REQUIRES_NEW.")
                            .formatted(method, thrown),
                    thrown);
        }
    }

    Optional<InvalidDataAccessApiUsageException> failure() {
        return Optional.ofNullable(failure);
    }

    /// Forgets the exception, because a rollback to a savepoint also removes the mark.
    @Override
    public void savepointRollback(Object savepoint) {
        failure = null;
    }
}
