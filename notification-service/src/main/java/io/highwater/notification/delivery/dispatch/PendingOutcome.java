package io.highwater.notification.delivery.dispatch;

import io.highwater.notification.delivery.Delivery;
import io.highwater.notification.delivery.Lease;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The outcome of an attempt that is waiting to be stored.
///
/// @param leased the delivery as it was when it was leased
/// @param change applies the outcome to the stored delivery
/// @param stored completes with the updated delivery, or empty if the lease was lost and nothing was stored; is
///     cancelled if the user was erased
record PendingOutcome(Delivery leased, Consumer<Delivery> change, CompletableFuture<Optional<Delivery>> stored) {
    PendingOutcome(Delivery leased, Consumer<Delivery> change) {
        this(leased, change, new CompletableFuture<>());
    }

    UUID deliveryId() {
        return leased.getId();
    }

    /// Whether the stored delivery still has this attempt's lease.
    boolean isCurrent(Delivery delivery) {
        return delivery.lease().map(Lease::leaseId).equals(leased.lease().map(Lease::leaseId));
    }

    /// Whether the lease has expired, so that the attempt counts as cut off.
    boolean isTooLate(Instant now) {
        return leased.lease().filter(lease -> lease.leaseUntil().isAfter(now)).isEmpty();
    }
}
