package io.highwater.ledger;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/// The ledger entry of an order.
///
/// @param quantities the units by SKU
/// @param changedAt when the order reached its status
public record OrderEntry(
        UUID orderId,
        String userId,
        Status status,
        long totalCents,
        Map<String, Integer> quantities,
        boolean cancellationRequested,
        Instant changedAt)
        implements Entry {
    /// The order statuses of order-service, plus `MISSING` for an order that is not stored.
    public enum Status {
        MISSING,
        PENDING,
        REJECTED,
        CONFIRMED,
        SHIPPED,
        RETURNING,
        RETURNED,
        RETURN_REJECTED;

        /// Returns whether this status is `other` or comes after it in an order's life cycle.
        public boolean hasReached(Status other) {
            return this == other
                    || switch (this) {
                        case MISSING -> false;
                        case PENDING -> other == MISSING;
                        case REJECTED, CONFIRMED -> PENDING.hasReached(other);
                        case SHIPPED -> CONFIRMED.hasReached(other);
                        case RETURNING -> SHIPPED.hasReached(other);
                        case RETURNED, RETURN_REJECTED -> RETURNING.hasReached(other);
                    };
        }
    }

    @Override
    public String key() {
        return orderId.toString();
    }
}
