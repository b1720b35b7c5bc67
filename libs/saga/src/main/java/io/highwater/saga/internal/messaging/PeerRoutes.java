package io.highwater.saga.internal.messaging;

import io.highwater.outbox.Envelope;
import io.highwater.saga.internal.registry.MessageTypeRegistry;
import io.highwater.saga.store.SagaStore;
import io.highwater.saga.store.SharedRoutes;
import io.highwater.saga.store.SharedRoutes.Route;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Tracks the messages that other instances read and this one does not, as during a rolling upgrade. Each instance
/// announces its routes before it starts a saga.
///
/// Thread-safety: any thread.
public final class PeerRoutes {
    private static final Duration ANNOUNCE_PERIOD = Duration.ofHours(1);

    /// A release that was rolled back may come again within this time, and get what was parked for it.
    private static final Duration FORGET_AFTER = Duration.ofDays(1);

    private final MessageTypeRegistry own;
    private final SharedRoutes shared;
    private final SagaStore store;
    private final TransactionOperations transactions;
    private final Clock clock;
    private volatile Snapshot known = new Snapshot(List.of());
    private volatile Instant nextAnnouncement = Instant.MIN;

    public PeerRoutes(
            MessageTypeRegistry own,
            SharedRoutes shared,
            SagaStore store,
            TransactionOperations transactions,
            Clock clock) {
        this.own = own;
        this.shared = shared;
        this.store = store;
        this.transactions = transactions;
        this.clock = clock;
    }

    /// To be called at the start and then often, outside of a transaction.
    public void refresh() {
        if (!store.lookForParking()) {
            return;
        }
        var now = clock.instant();
        if (now.isAfter(nextAnnouncement)) {
            own.routesByVersion()
                    .forEach((version, routes) ->
                            transactions.executeWithoutResult(transaction -> shared.announce(version, routes, now)));
            transactions.executeWithoutResult(transaction -> shared.deleteUnused(now.minus(FORGET_AFTER)));
            nextAnnouncement = now.plus(ANNOUNCE_PERIOD);
        }
        known = read();
    }

    /// The types of sagas that read this message only elsewhere, as of the last [#refresh].
    List<String> knownReadersOf(Envelope message) {
        return known.readersOf(message);
    }

    /// The same as of the current transaction, for one query in it.
    List<String> currentReadersOf(Envelope message) {
        for (var synchronization : TransactionSynchronizationManager.getSynchronizations()) {
            if (synchronization instanceof Snapshot current) {
                return current.readersOf(message);
            }
        }
        var current = store.canPark() ? read() : known;
        TransactionSynchronizationManager.registerSynchronization(current);
        return current.readersOf(message);
    }

    private Snapshot read() {
        return new Snapshot(shared.all().stream()
                .filter(route -> !own.routes().contains(route))
                .toList());
    }

    /// As a synchronization, it lives as long as its transaction.
    private record Snapshot(List<Route> routes) implements TransactionSynchronization {
        List<String> readersOf(Envelope message) {
            return routes.stream()
                    .filter(route -> route.topic().equals(message.topic())
                            && route.messageType().equals(message.type()))
                    .map(Route::sagaType)
                    .toList();
        }
    }
}
