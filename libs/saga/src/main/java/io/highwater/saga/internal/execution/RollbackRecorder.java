package io.highwater.saga.internal.execution;

import io.highwater.outbox.LogText;
import io.highwater.outbox.outage.Failure;
import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.engine.TimelineEntry.What;
import io.highwater.saga.internal.registry.StrandedSagaException;
import io.highwater.saga.store.ParkedInput.Address;
import io.highwater.saga.store.SagaStore;
import io.highwater.saga.store.StoredSaga;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/// Records the failures that have rolled a saga's transaction back, and with it its part of the timeline: an `onReply`
/// or a listener of [SagaEnded] that throws, say.
///
/// Thread-safety: any thread.
public final class RollbackRecorder {
    /// Applications set the level under this name.
    private static final Logger LOG = LoggerFactory.getLogger("io.highwater.saga.DueSagas");

    /// Beyond so many, failures are only in the log until they happen again.
    private static final int CAPACITY = 1_000;

    /// Whatever the timing says, one deadlock is not to call an operator.
    private static final int MIN_ATTEMPTS = 4;

    private final SagaStore store;
    private final SagaExecutor executor;
    private final TransactionOperations transactions;
    private final Clock clock;
    private final Queue<Note> unwritten = new ArrayBlockingQueue<>(CAPACITY);
    private final Map<UUID, String> postponed = new ConcurrentHashMap<>();

    private record Note(UUID sagaId, TimelineEntry entry) {}

    public RollbackRecorder(SagaStore store, SagaExecutor executor, TransactionOperations transactions, Clock clock) {
        this.store = store;
        this.executor = executor;
        this.transactions = transactions;
        this.clock = clock;
    }

    /// The next scan writes it: a second connection here could exhaust the pool.
    public void note(StoredSaga saga, String what, Throwable cause) {
        if (Failure.of(cause) == Failure.DEFECT) {
            unwritten.offer(new Note(saga.id(), entry(saga, what, cause)));
        }
    }

    /// Puts a due saga off, and calls an operator after as many failures as a compensation has attempts. Call it
    /// without a transaction. In an outage it throws, and the saga stays due.
    public void wakeUpFailed(UUID sagaId, Throwable cause) {
        unlessLocked(sagaId, () -> store.postpone(sagaId, clock.instant()));
        LOG.atError()
                .addKeyValue("sagaId", sagaId)
                .setCause(cause)
                .log("the saga {} could not be woken; put off", sagaId);
        if (postponed.size() < CAPACITY) {
            postponed.put(sagaId, LogText.of(cause));
        }
        try {
            unlessLocked(sagaId, () -> store.lock(sagaId).ifPresent(saga -> escalate(saga, cause)));
        } catch (RuntimeException e) { // Not even its state may be readable.
            LOG.atWarn().setCause(e).log("the failure of saga {} is not in its timeline", sagaId);
        }
    }

    /// Writes the notes, and forgets the sagas that have moved. Throws when the database is down.
    public synchronized void flush() {
        for (var note : List.copyOf(unwritten)) {
            transactions.executeWithoutResult(transaction -> store.noteOnce(note.sagaId(), note.entry()));
            unwritten.remove();
        }
        if (!postponed.isEmpty()) {
            var moved = new HashSet<>(postponed.keySet());
            moved.removeAll(store.postponedAmong(moved, 1));
            moved.forEach(postponed::remove);
        }
    }

    /// For health.
    public List<String> waitingFor() {
        return postponed.entrySet().stream()
                .limit(1)
                .map(it -> "the next attempt of %s sagas that could not be woken, such as %s: %s"
                        .formatted(postponed.size(), it.getKey(), it.getValue()))
                .toList();
    }

    /// Another instance may be able to run a stranded saga, and no operation would help it.
    private void escalate(StoredSaga locked, Throwable cause) {
        var saga = locked.withParked(false); // Calling an operator need not wait for parked inputs.
        store.noteOnce(saga.id(), entry(saga, "could not go on", cause));
        if (!(cause instanceof StrandedSagaException)) {
            var running = executor.running(saga);
            int attempts = Math.max(
                    MIN_ATTEMPTS,
                    running.machine().definition().timing().mustSucceedPolicy().attempts());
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
