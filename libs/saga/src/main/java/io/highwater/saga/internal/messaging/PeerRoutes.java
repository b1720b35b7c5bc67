package io.highwater.saga.internal.messaging;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.tenant.TenantDatabase;
import io.highwater.saga.internal.registry.MessageTypeRegistry;
import io.highwater.saga.internal.store.SharedRoutes;
import io.highwater.saga.internal.store.SharedRoutes.Route;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.springframework.transaction.support.TransactionOperations;

/// Tracks the message types that other instances read and this one does not, as during a rolling upgrade. Each instance
/// announces its routes before it starts a saga.
///
/// Thread-safety: any thread.
public final class PeerRoutes {
    private static final Duration ANNOUNCE_PERIOD = Duration.ofHours(1);

    /// How long unused routes are kept, so that a rolled-back release still gets its parked inputs if redeployed.
    private static final Duration FORGET_AFTER = Duration.ofDays(1);

    private final MessageTypeRegistry own;
    private final SharedRoutes shared;
    private final TransactionOperations transactions;
    private final Clock clock;
    private final Duration maxAge;
    private final Tenancy tenancy;
    private final Map<TenantDatabase, Snapshot> known = Collections.synchronizedMap(new WeakHashMap<>());
    private final Map<TenantDatabase, Instant> nextAnnouncements = Collections.synchronizedMap(new WeakHashMap<>());

    /// @param maxAge how long [#knownReadersOf] may use cached routes
    public PeerRoutes(
            MessageTypeRegistry own,
            SharedRoutes shared,
            TransactionOperations transactions,
            Tenancy tenancy,
            Clock clock,
            Duration maxAge) {
        this.tenancy = tenancy;
        this.own = own;
        this.shared = shared;
        this.transactions = transactions;
        this.clock = clock;
        this.maxAge = maxAge;
    }

    /// Stores this instance's routes, at most hourly. Call it periodically, outside a transaction.
    public void announceIfDue(TenantDatabase database) {
        var now = clock.instant();
        if (now.isAfter(nextAnnouncements.getOrDefault(database, Instant.MIN))) {
            database.run(this::announce);
            nextAnnouncements.put(database, now.plus(ANNOUNCE_PERIOD));
        }
    }

    /// Stores this instance's routes in the current tenant's database.
    public void announce() {
        var now = clock.instant();
        own.routesByVersion()
                .forEach((version, routes) ->
                        transactions.executeWithoutResult(transaction -> shared.announce(version, routes, now)));
        transactions.executeWithoutResult(transaction -> shared.deleteUnused(now.minus(FORGET_AFTER)));
    }

    /// Returns the saga types that read this message only on other instances, cached for up to `maxAge`.
    List<String> knownReadersOf(Envelope message) {
        var database = tenancy.awaitDatabase();
        var recent = known.get(database);
        if (recent == null || recent.age().compareTo(maxAge) > 0) {
            recent = read();
            known.put(database, recent);
        }
        return recent.readersOf(message);
    }

    /// Queries the saga types that read this message only on other instances.
    List<String> currentReadersOf(Envelope message) {
        return read().readersOf(message);
    }

    private Snapshot read() {
        long readAtNs = System.nanoTime();
        return new Snapshot(
                shared.all().stream()
                        .filter(route -> !own.routes().contains(route))
                        .toList(),
                readAtNs);
    }

    /// The routes of other instances.
    ///
    /// @param readAtNs from `System.nanoTime`, because a test may have stopped the application's `Clock`
    private record Snapshot(List<Route> routes, long readAtNs) {
        Duration age() {
            return Duration.ofNanos(System.nanoTime() - readAtNs);
        }

        List<String> readersOf(Envelope message) {
            return routes.stream()
                    .filter(route -> route.topic().equals(message.topic())
                            && route.messageType().equals(message.type()))
                    .map(Route::sagaType)
                    .toList();
        }
    }
}
