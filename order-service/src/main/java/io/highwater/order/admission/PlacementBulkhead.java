package io.highwater.order.admission;

import io.github.resilience4j.bulkhead.Bulkhead;
import io.github.resilience4j.bulkhead.BulkheadConfig;
import io.github.resilience4j.bulkhead.BulkheadFullException;
import io.highwater.outbox.Outages;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Limits new orders to half of the database connections. A burst queues here in arrival order, while reads and orders
/// in progress use the other half.
///
/// During a database outage requests bypass the queue, so they fail in parallel and do not exhaust Tomcat's
/// connections.
///
/// Thread-safety: any thread.
final class PlacementBulkhead {
    static final Duration OUTAGE_AFTER = Duration.ofSeconds(5);

    /// Queue timeout, long enough to serve 200 requests at five orders a second.
    private static final Duration MAX_WAIT = Duration.ofSeconds(40);

    private final Bulkhead bulkhead;
    private final InstantSource clock;

    /// Arrival time of the first order since the database last responded; `Instant.MAX` after each response.
    private final AtomicReference<Instant> unansweredSince = new AtomicReference<>(Instant.MAX);

    PlacementBulkhead(int connections, InstantSource clock) {
        this.clock = clock;
        this.bulkhead = Bulkhead.of(
                "place-order",
                BulkheadConfig.custom()
                        .maxConcurrentCalls(Math.ceilDiv(connections, 2))
                        .maxWaitDuration(MAX_WAIT)
                        .build());
    }

    /// @throws BulkheadFullException if no permit becomes available in time
    <T> T execute(Supplier<T> placement) {
        unansweredSince.compareAndSet(Instant.MAX, clock.instant());
        if (!isOutage()) {
            bulkhead.acquirePermission();
            try {
                if (!isOutage()) {
                    return observe(placement);
                }
            } finally {
                bulkhead.onComplete();
            }
        }
        return observe(placement);
    }

    private boolean isOutage() {
        return !clock.instant().minus(OUTAGE_AFTER).isBefore(unansweredSince.get());
    }

    private <T> T observe(Supplier<T> placement) {
        try {
            var placed = placement.get();
            unansweredSince.set(Instant.MAX);
            return placed;
        } catch (RuntimeException e) {
            if (Outages.isOutage(e)) {
                unansweredSince.compareAndSet(Instant.MAX, clock.instant());
            } else {
                unansweredSince.set(Instant.MAX);
            }
            throw e;
        }
    }
}
