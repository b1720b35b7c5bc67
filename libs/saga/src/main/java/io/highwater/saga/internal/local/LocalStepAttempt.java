package io.highwater.saga.internal.local;

import io.highwater.listeners.internal.transaction.Backend;
import io.highwater.saga.internal.execution.LocalStepKey;
import io.highwater.saga.internal.execution.SagaInputQueue;
import io.highwater.saga.store.StoredSaga;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;

/// One attempt of a local step, which runs on the thread that created this object.
///
/// Thread-safety: any thread. The lock prevents an abort from affecting later work of the thread or connection.
final class LocalStepAttempt implements TransactionSynchronization {
    private static final Logger LOG = LoggerFactory.getLogger(LocalStepAttempt.class);

    private final Thread thread = Thread.currentThread();
    private final long startNs = System.nanoTime();
    private final String tenant;
    private final StoredSaga saga;
    private final Duration timeout;
    private final @Nullable Instant deadline;
    private final Backend backend;
    private @Nullable Throwable failure;
    private @Nullable Duration abortedAfter;
    private boolean warned;
    private boolean completed;
    private boolean returned;
    private boolean noted;

    /// @param deadline when the saga expires; null if it no longer can
    LocalStepAttempt(String tenant, StoredSaga saga, Duration timeout, @Nullable Instant deadline, Backend backend) {
        this.deadline = deadline;
        this.tenant = tenant;
        this.saga = saga;
        this.timeout = timeout;
        this.backend = backend;
    }

    String tenant() {
        return tenant;
    }

    /// Returns the saga as it was before the attempt.
    StoredSaga saga() {
        return saga;
    }

    /// Warns once if the attempt is slow. Aborts it after its timeout, or at the saga's deadline.
    synchronized void check(Instant now) {
        if (completed || failure != null) {
            return;
        }
        if (elapsed().compareTo(timeout) >= 0) {
            abort("took longer than its timeout of %s ms".formatted(timeout.toMillis()));
        } else if (deadline != null && !now.isBefore(deadline)) {
            abort("was still running at the saga's deadline");
        } else if (!warned && isSlow()) {
            warned = true;
            LOG.atWarn().setCause(atTheCode(new Throwable("is here"))).log("{} may hang", this);
        }
    }

    private void abort(String why) {
        failure = atTheCode(new TimeoutException(why));
        abortedAfter = elapsed();
        backend.abort();
        thread.interrupt();
    }

    /// Records the first failure only, because an exception after an abort is merely its consequence.
    synchronized void threw(Throwable thrown) {
        failure = Objects.requireNonNullElse(failure, thrown);
    }

    synchronized void returned() {
        returned = true;
    }

    synchronized boolean isSlow() {
        return !returned && elapsed().compareTo(SagaInputQueue.USUAL_DELAY) >= 0;
    }

    /// Whether the attempt has ignored the interrupt, and is still running a whole timeout later.
    synchronized boolean isStuck() {
        return !completed
                && abortedAfter != null
                && elapsed().minus(abortedAfter).compareTo(timeout) >= 0;
    }

    synchronized Optional<Throwable> unnotedFailure() {
        return noted ? Optional.empty() : Optional.ofNullable(failure);
    }

    /// Marks the failure as recorded. Returns false if another thread already did.
    synchronized boolean markNoted() {
        var isFirst = !noted;
        noted = true;
        return isFirst;
    }

    synchronized boolean isOver() {
        return returned && unnotedFailure().isEmpty();
    }

    /// Disables aborts, which must not hit the commit, or the connection after its return to the pool.
    @Override
    public synchronized void beforeCompletion() {
        completed = true;
        Thread.interrupted(); // Clears the interrupt, since the thread may have to record a failure.
    }

    @Override
    public String toString() {
        return "%s (saga %s, running for %s s)"
                .formatted(LocalStepKey.of(saga), saga.id(), elapsed().toSeconds());
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNs);
    }

    private <T extends Throwable> T atTheCode(T exception) {
        exception.setStackTrace(thread.getStackTrace());
        return exception;
    }
}
