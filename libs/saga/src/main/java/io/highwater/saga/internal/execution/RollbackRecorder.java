package io.highwater.saga.internal.execution;

import io.highwater.outbox.LogText;
import io.highwater.outbox.internal.outage.Failure;
import io.highwater.outbox.internal.tenant.CurrentTenant;
import io.highwater.outbox.internal.tenant.TenantDatabase;
import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.engine.TimelineEntry.What;
import io.highwater.saga.internal.registry.StrandedSagaException;
import io.highwater.saga.internal.store.ParkedInput.Address;
import io.highwater.saga.internal.store.SagaStore;
import io.highwater.saga.store.StoredSaga;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/// Records failures that rolled back a saga's transaction, including its timeline entries. Examples are exceptions from
/// an `onReply` function or a `SagaEnded` listener.
///
/// Thread-safety: any thread.
public final class RollbackRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackRecorder.class);

    /// Maximum number of a tenant's failures held in memory. Further ones are only logged, until they happen again.
    private static final int CAPACITY = 1_000;

    /// Minimum number of attempts under any retry policy, so that one deadlock does not escalate to an operator.
    private static final int MIN_ATTEMPTS = 4;

    private final SagaStore store;
    private final SagaExecutor executor;
    private final TransactionOperations transactions;
    private final Clock clock;
    private final CurrentTenant tenant;
    private final Map<String, Failures> byTenant = new ConcurrentHashMap<>();

    private record Note(UUID sagaId, TimelineEntry entry) {}

    /// The failures of one tenant. Its lock keeps two threads from writing a note.
    private static final class Failures {
        private final Queue<Note> unwritten = new LinkedBlockingQueue<>(CAPACITY);
        private final Map<UUID, String> postponed = new ConcurrentHashMap<>();
    }

    public RollbackRecorder(
            SagaStore store,
            SagaExecutor executor,
            TransactionOperations transactions,
            CurrentTenant tenant,
            Clock clock) {
        this.tenant = tenant;
        this.store = store;
        this.executor = executor;
        this.transactions = transactions;
        this.clock = clock;
    }

    /// Queues a timeline entry for the next scan, because a second connection here could exhaust the pool.
    public void note(StoredSaga saga, String what, Throwable cause) {
        if (Failure.of(cause) == Failure.DEFECT) {
            failures().unwritten.offer(new Note(saga.id(), entry(saga, what, cause)));
        }
    }

    /// Postpones a due saga, and escalates to an operator after as many failures as a compensation has attempts.
    /// Call it outside a transaction. During a database outage it throws, and the saga stays due.
    public void wakeUpFailed(UUID sagaId, Throwable cause) {
        unlessLocked(sagaId, () -> store.postpone(sagaId, clock.instant()));
        LOG.atError()
                .addKeyValue("sagaId", sagaId)
                .setCause(cause)
                .log("processing the due saga {} failed; it is postponed and will be retried", sagaId);
        var postponed = failures().postponed;
        if (postponed.size() < CAPACITY) {
            postponed.put(sagaId, LogText.of(cause));
        }
        try {
            unlessLocked(sagaId, () -> store.lock(sagaId).ifPresent(saga -> escalate(saga, cause)));
        } catch (RuntimeException e) { // Even the saga's state may be unreadable.
            LOG.atWarn().setCause(e).log("the failure of saga {} is not in its timeline", sagaId);
        }
    }

    /// Writes the queued entries, and stops tracking sagas that have advanced. Throws if the database is down.
    public void flush(TenantDatabase database) {
        var failed = database.tenants().stream().filter(byTenant::containsKey).toList();
        tenant.forEach(failed, _ -> flush(failures()));
    }

    private void flush(Failures failures) {
        synchronized (failures) {
            for (var note : List.copyOf(failures.unwritten)) {
                transactions.executeWithoutResult(transaction -> store.noteOnce(note.sagaId(), note.entry()));
                failures.unwritten.remove();
            }
            if (!failures.postponed.isEmpty()) {
                var moved = new HashSet<>(failures.postponed.keySet());
                moved.removeAll(store.postponedAmong(moved, 1));
                moved.forEach(failures.postponed::remove);
            }
        }
    }

    private Failures failures() {
        return byTenant.computeIfAbsent(tenant.get(), _ -> new Failures());
    }

    /// Describes the postponed sagas for the health indicator.
    public List<String> waitingFor() {
        var postponed = byTenant.values().stream()
                .flatMap(failures -> failures.postponed.entrySet().stream())
                .toList();
        return postponed.stream()
                .limit(1)
                .map(it -> "the next attempt of %s due sagas whose processing has failed, such as %s: %s"
                        .formatted(postponed.size(), it.getKey(), it.getValue()))
                .toList();
    }

    /// Records the failure, and escalates after too many. Stranded sagas need another instance, not an operator.
    private void escalate(StoredSaga locked, Throwable cause) {
        var saga = locked.withParked(false); // Escalation need not wait for parked inputs.
        store.noteOnce(saga.id(), entry(saga, "could not go on", cause));
        if (!(cause instanceof StrandedSagaException)) {
            var running = executor.running(saga);
            int attempts = Math.max(
                    MIN_ATTEMPTS,
                    running.machine().definition().timing().mustSucceed().attempts());
            if (!store.postponedAmong(Set.of(saga.id()), attempts).isEmpty()) {
                executor.store(saga, running.callOperator("could not go on in %s attempts".formatted(attempts)));
            }
        }
    }

    private void unlessLocked(UUID sagaId, Runnable work) {
        transactions.executeWithoutResult(transaction -> {
            if (store.lockedByOther(Address.of(sagaId)).isEmpty()) {
                work.run();
            }
        });
    }

    private TimelineEntry entry(StoredSaga saga, String what, Throwable cause) {
        var step =
                saga.state().awaiting().stream().map(Awaiting::step).findFirst().orElse("");
        return new TimelineEntry(clock.instant(), What.CODE_FAILED, TimelineEntry.SAGA, step, what + ": " + cause);
    }
}
