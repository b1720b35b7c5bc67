package io.highwater.notification.delivery.dispatch;

import io.highwater.notification.delivery.Delivery;
import io.highwater.notification.delivery.Lease;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The outcome of an attempt until it is stored.
///
/// @param leased as it was when it was leased
/// @param change what it means for the delivery
/// @param stored the delivery afterwards; empty when the lease had passed to another process, and nothing was stored;
///               cancelled when the user was erased
record PendingOutcome(Delivery leased, Consumer<Delivery> change, CompletableFuture<Optional<Delivery>> stored) {
    PendingOutcome(Delivery leased, Consumer<Delivery> change) {
        this(leased, change, new CompletableFuture<>());
    }

    UUID deliveryId() {
        return leased.getId();
    }

    /// Whether the delivery is still ours.
    boolean isCurrent(Delivery delivery) {
        return delivery.lease().map(Lease::leaseId).equals(leased.lease().map(Lease::leaseId));
    }

    /// Whether the lease is over, so that the attempt counts as cut off.
    boolean isTooLate(Instant now) {
        return leased.lease().filter(lease -> lease.leaseUntil().isAfter(now)).isEmpty();
    }
}
