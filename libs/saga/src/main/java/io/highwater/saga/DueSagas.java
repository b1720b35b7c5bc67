package io.highwater.saga;

import io.highwater.outbox.consume.Backlog;
import io.highwater.saga.store.SagaStore;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/// Wakes sagas whose time has come, one transaction each. Instances share the work: a saga that another one has
/// locked is passed over. One whose turn fails is put off, so the others do not wait for it.
///
/// The library calls it every `highwater.saga.scan-interval`. A test with a `Clock` bean of its own can call [#scan].
///
/// Thread-safety: any thread.
public final class DueSagas {
    private static final Logger LOG = LoggerFactory.getLogger(DueSagas.class);

    /// Enough for a burst, and an end to each scan.
    private static final int MAX_PER_SCAN = 1_000;

    private final SagaStore store;
    private final Sagas sagas;
    private final TransactionOperations transactions;
    private final Clock clock;
    private final BooleanSupplier hasListened;
    private final Backlog backlog;
    private volatile long lastLookNs = System.nanoTime();

    /// @param hasListened whether the replies that waited in the topics at the start have had their time
    DueSagas(
            SagaStore store,
            Sagas sagas,
            TransactionOperations transactions,
            Clock clock,
            BooleanSupplier hasListened,
            Backlog backlog) {
        this.store = store;
        this.sagas = sagas;
        this.transactions = transactions;
        this.clock = clock;
        this.hasListened = hasListened;
        this.backlog = backlog;
    }

    /// Wakes no saga before the messages that waited in the topics were read. After an outage of this application the
    /// replies are there, and a saga must not compensate because this application was late.
    public void scanOnceHeard() {
        if (hasListened.getAsBoolean()) {
            scan();
        } else {
            lastLookNs = System.nanoTime();
        }
    }

    /// Wakes up to 1,000 sagas that are due. Throws when the database is down.
    public void scan() {
        for (int count = 0; count < MAX_PER_SCAN && wakeNext(); count++) {}
    }

    /// How long ago the database said which saga is due, or that none is. Not the end of a scan: after an outage it
    /// takes minutes.
    Duration sinceLastLook() {
        return Duration.ofNanos(System.nanoTime() - lastLookNs);
    }

    private boolean wakeNext() {
        if (!backlog.isEmpty()) { // The replies may be in it.
            lastLookNs = System.nanoTime();
            return false;
        }
        var due = new AtomicReference<Optional<UUID>>(Optional.empty());
        try {
            transactions.executeWithoutResult(transaction -> {
                due.set(store.lockNextDue(clock.instant()));
                due.get().flatMap(store::lock).ifPresent(sagas::wakeUp);
            });
        } catch (RuntimeException e) {
            putOff(due.get().orElseThrow(() -> e), e);
        }
        lastLookNs = System.nanoTime();
        return due.get().isPresent();
    }

    /// In an outage this throws too, and the saga stays due.
    private void putOff(UUID sagaId, RuntimeException cause) {
        transactions.executeWithoutResult(transaction -> store.putOff(sagaId, clock.instant()));
        LOG.atError()
                .addKeyValue("sagaId", sagaId)
                .setCause(cause)
                .log("the saga {} could not be woken; put off", sagaId);
    }
}
