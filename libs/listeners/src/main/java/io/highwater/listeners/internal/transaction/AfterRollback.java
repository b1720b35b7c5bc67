package io.highwater.listeners.internal.transaction;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// The callbacks that follow the failure of a listener's transaction. Spring's `afterCompletion` still holds the
/// connection, swallows exceptions, and is never called for a handler that hangs. These run without a connection,
/// also after an abandoned handler, and their exception replaces the handler's.
///
/// Thread-safety: any thread.
public final class AfterRollback implements TransactionSynchronization {
    private final List<Consumer<Throwable>> callbacks = new CopyOnWriteArrayList<>();

    AfterRollback() {}

    /// Returns those of the current transaction, or empty if no listener has begun it.
    public static Optional<AfterRollback> current() {
        return TransactionSynchronizationManager.getSynchronizations().stream()
                .filter(AfterRollback.class::isInstance)
                .map(AfterRollback.class::cast)
                .findFirst();
    }

    /// @param callback gets the reason of the rollback. It may be called twice
    public void add(Consumer<Throwable> callback) {
        callbacks.add(callback);
    }

    public void run(Throwable failure) {
        try {
            callbacks.forEach(callback -> callback.accept(failure));
        } catch (RuntimeException e) {
            e.addSuppressed(failure);
            throw e;
        }
    }
}
