package io.highwater.saga.internal.local;

import io.highwater.listeners.internal.transaction.Backend;
import io.highwater.outbox.internal.tenant.CurrentTenant;
import io.highwater.outbox.internal.transaction.CommitCheck;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.TimelineEntry.What;
import io.highwater.saga.internal.execution.LocalStepKey;
import io.highwater.saga.internal.execution.RollbackRecorder;
import io.highwater.saga.internal.execution.SagaExecutor;
import io.highwater.saga.internal.execution.SagaInputQueue;
import io.highwater.saga.internal.execution.SagaTracing;
import io.highwater.saga.internal.store.ParkedInput.Address;
import io.highwater.saga.internal.store.SagaStore;
import io.highwater.saga.store.StoredSaga;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/// Runs the code of local steps. Each attempt has its own transaction, so a failure does not roll back the reply that
/// led to the step, and can be recorded in the saga's timeline.
///
/// Thread-safety: any thread.
public final class LocalStepExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(LocalStepExecutor.class);
    private static final String SPAN = "saga local step";

    private final SagaStore store;
    private final SagaInputQueue inputQueue;
    private final SagaExecutor executor;
    private final SagaTracing trace;
    private final TransactionOperations transactions;
    private final RollbackRecorder failures;
    private final CurrentTenant tenant;
    private final DataSource database;
    private final CommitCheck commitCheck;
    private final Set<LocalStepAttempt> attempts = ConcurrentHashMap.newKeySet();

    public LocalStepExecutor(
            SagaStore store,
            SagaInputQueue inputQueue,
            SagaExecutor executor,
            SagaTracing trace,
            TransactionOperations transactions,
            RollbackRecorder failures,
            CurrentTenant tenant,
            DataSource database) {
        this.tenant = tenant;
        this.store = store;
        this.inputQueue = inputQueue;
        this.executor = executor;
        this.trace = trace;
        this.transactions = transactions;
        this.failures = failures;
        this.database = database;
        this.commitCheck = new CommitCheck(database);
    }

    /// Runs this local step if it is due in the saga. Throws only if a failure cannot be stored.
    public void run(UUID sagaId, LocalStepKey code) {
        var begun = new ArrayList<LocalStepAttempt>(); // A conflict repeats the transaction, which then begins another.
        try {
            transactions.executeWithoutResult(transaction -> ifDue(sagaId, code, saga -> {
                var running = executor.running(saga);
                begun.add(begin(saga, running.deadline().orElse(null)));
                running.dueCode().ifPresent(due -> store(saga, due.get()));
                transaction.flush(); // Makes JPA write its changes within the timeout.
            }));
        } catch (RuntimeException | Error e) {
            if (begun.isEmpty()) {
                failures.wakeUpFailed(sagaId, e);
            } else {
                begun.getLast().threw(e);
                noteFailure(begun.getLast());
            }
        } finally {
            begun.forEach(LocalStepAttempt::returned);
            attempts.removeIf(LocalStepAttempt::isOver);
        }
    }

    void abortOverdue() {
        attempts().forEach(attempt -> attempt.check(executor.now()));
    }

    /// Returns the attempts that are running, or whose failure is not recorded yet.
    List<LocalStepAttempt> attempts() {
        attempts.removeIf(LocalStepAttempt::isOver);
        return List.copyOf(attempts);
    }

    /// Records a failure unless the saga is locked. Any thread may call it, since the attempt's own may hang.
    void noteFailure(LocalStepAttempt attempt) {
        var before = attempt.saga();
        var isClaimed = SingletonSupplier.of(attempt::markNoted); // The claim must outlast a repeated transaction.
        attempt.unnotedFailure()
                .ifPresent(thrown -> inTransaction(before.id(), () -> {
                    if (store.lockedByOther(Address.of(before.id())).isEmpty() && isClaimed.obtain()) {
                        inputQueue
                                .open(Address.of(before.id()))
                                .ifPresent(saga -> trace.continueTrace(saga, SPAN, () -> fail(saga, before, thrown)));
                    }
                }));
    }

    /// Fails the due attempt without running it.
    void refuse(UUID sagaId, LocalStepKey code, Throwable reason) {
        inTransaction(sagaId, () -> ifDue(sagaId, code, saga -> fail(saga, saga, reason)));
    }

    /// Skips a locked saga, because another instance may be running the same step. A later scan retries it.
    private void ifDue(UUID sagaId, LocalStepKey code, Consumer<StoredSaga> work) {
        if (store.lockedByOther(Address.of(sagaId)).isEmpty() && !hasUnnotedFailure(sagaId)) {
            inputQueue
                    .open(Address.of(sagaId))
                    .filter(saga ->
                            executor.hasDueCode(saga) && LocalStepKey.of(saga).equals(code))
                    .ifPresent(saga -> trace.continueTrace(saga, SPAN, () -> work.accept(saga)));
        }
    }

    private boolean hasUnnotedFailure(UUID sagaId) {
        return attempts.stream()
                .anyMatch(it ->
                        it.saga().id().equals(sagaId) && it.unnotedFailure().isPresent());
    }

    private LocalStepAttempt begin(StoredSaga saga, @Nullable Instant deadline) {
        var timeout = executor.localStepOf(saga).orElseThrow().timeout();
        var attempt = new LocalStepAttempt(
                tenant.get(), saga, timeout, deadline, Backend.of(DataSourceUtils.getConnection(database)));
        TransactionSynchronizationManager.registerSynchronization(attempt);
        attempts.add(attempt);
        return attempt;
    }

    private void store(StoredSaga before, Moved moved) {
        var current = store.lock(before.id()).orElseThrow();
        if (!current.state().steps().equals(before.state().steps())
                || current.state().suspended()
                || !current.replies().equals(before.replies())) {
            throw new IllegalStateException("a local step must not cancel, signal or operate its own saga");
        }
        executor.store(before, moved);
        commitCheck.register();
    }

    /// Applies a failed attempt. If the saga has advanced or expired since the rollback, it is only recorded.
    private void fail(StoredSaga saga, StoredSaga before, Throwable thrown) {
        var attempted = before.state().awaiting().getFirst();
        var failed = saga.state().awaiting().contains(attempted)
                ? executor.running(saga).failed(thrown)
                : Optional.<Moved>empty();
        failed.ifPresentOrElse(
                moved -> executor.store(saga, moved), () -> failures.note(before, "an attempt failed", thrown));
        if (failed.isEmpty()
                || (attempted.attempt() == 1
                        && failed.get().timeline().getFirst().what() == What.CODE_FAILED)) {
            LOG.atWarn().setCause(thrown).log("the code of {} threw", attempted.step());
        }
    }

    private void inTransaction(UUID sagaId, Runnable turn) {
        try {
            transactions.executeWithoutResult(transaction -> turn.run());
        } catch (RuntimeException | Error e) {
            failures.wakeUpFailed(sagaId, e);
        }
    }
}
