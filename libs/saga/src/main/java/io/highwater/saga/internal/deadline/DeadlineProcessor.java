package io.highwater.saga.internal.deadline;

import io.highwater.saga.internal.execution.LocalStepKey;
import io.highwater.saga.internal.execution.RollbackRecorder;
import io.highwater.saga.internal.execution.SagaExecutor;
import io.highwater.saga.internal.execution.SagaInputQueue;
import io.highwater.saga.internal.execution.SagaTracing;
import io.highwater.saga.internal.store.ParkedInput.Address;
import io.highwater.saga.internal.store.SagaStore;
import io.highwater.saga.internal.store.Version;
import io.highwater.saga.store.StoredSaga;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.springframework.transaction.support.TransactionOperations;

/// Processes the passed deadlines of one due saga at a time. Instances share the work: each skips sagas that are
/// locked, or whose version it lacks. A saga whose transaction fails is postponed, so that it does not block others.
///
/// Thread-safety: any thread.
public record DeadlineProcessor(
        SagaStore store,
        SagaInputQueue inputQueue,
        SagaExecutor executor,
        QueueMonitor queues,
        RollbackRecorder failures,
        SagaTracing trace,
        TransactionOperations transactions,
        Clock clock) {
    private static final long MAX_SECONDS_HIDDEN = 60;

    /// Processes the next saga of these versions that is due, or returns false. Throws if the database is down.
    ///
    /// @param localSteps called outside a transaction for a saga whose local step is due
    public boolean wakeNext(Set<Version> versions, Instant dueBy, BiConsumer<UUID, LocalStepKey> localSteps) {
        var due = new AtomicReference<Optional<UUID>>(Optional.empty());
        try {
            Optional<StoredSaga> withDueCode = transactions.execute(transaction -> {
                due.set(store.lockNextDue(dueBy, versions));
                var saga = due.get().map(Address::of).flatMap(inputQueue::open);
                if (saga.filter(executor::hasDueCode).isPresent()) {
                    saga.ifPresent(this::hideWhileQueued);
                    return saga;
                }
                saga.ifPresent(it -> passDeadlines(it, dueBy));
                return Optional.empty();
            });
            withDueCode.ifPresent(saga -> localSteps.accept(saga.id(), LocalStepKey.of(saga)));
        } catch (RuntimeException | Error e) {
            if (due.get().isEmpty()) {
                throw e;
            }
            failures.wakeUpFailed(due.get().orElseThrow(), e);
        }
        return due.get().isPresent();
    }

    /// Hides a saga from scans for as long as its local step has been due (1 to 60 s), but not past its deadline.
    /// Otherwise a long queue of local steps would fill the scans.
    private void hideWhileQueued(StoredSaga saga) {
        var now = clock.instant();
        var waited = Duration.between(saga.state().wakeUp().orElse(now), now);
        var next = now.plusSeconds(Math.clamp(waited.toSeconds(), 1, MAX_SECONDS_HIDDEN));
        var deadline = saga.state().expiresAt();
        store.wakeAt(saga.id(), deadline.isAfter(now) && deadline.isBefore(next) ? deadline : next);
    }

    private void passDeadlines(StoredSaga saga, Instant upTo) {
        trace.continueTrace(saga, "saga deadline", () -> {
            var running = executor.running(saga);
            var stored = executor.store(saga, running.passDeadlines(upTo));
            var isStrict = running.machine().definition().timing().isDeadlineStrict();
            queues.hideIfQueued(stored, running.deadline().filter(_ -> isStrict), running.now());
        });
    }
}
