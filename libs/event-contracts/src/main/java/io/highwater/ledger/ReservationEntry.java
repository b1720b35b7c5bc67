package io.highwater.ledger;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/// The reservation of an order.
///
/// @param quantities pieces by SKU; empty if it never held any
public record ReservationEntry(
        UUID orderId, UUID sagaId, Map<String, Integer> quantities, State state, Instant changedAt) implements Entry {
    /// Those of inventory-service, and one for a reservation that is not stored.
    public enum State {
        MISSING,
        RESERVED,
        REJECTED,
        RELEASED,
        SHIPPED,
        RETURNED
    }

    public ReservationEntry {
        quantities = Map.copyOf(quantities);
    }

    @Override
    public String key() {
        return orderId.toString();
    }
}
