package io.highwater.ledger;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/// An order.
///
/// @param quantities pieces by SKU
/// @param changedAt  when it reached its status
public record OrderEntry(
        UUID orderId,
        String userId,
        Status status,
        long totalCents,
        Map<String, Integer> quantities,
        boolean cancellationRequested,
        Instant changedAt)
        implements Entry {
    /// Those of order-service, and one for an order that is not stored.
    public enum Status {
        MISSING,
        PENDING,
        REJECTED,
        CONFIRMED,
        SHIPPED,
        RETURNING,
        RETURNED,
        RETURN_REJECTED;

        /// Whether an order in this status is in the other one, or has been.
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
