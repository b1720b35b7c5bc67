package io.highwater.ledger;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/// The ledger entry of an order's stock reservation.
///
/// @param quantities the units by SKU; empty if the reservation never held any
public record ReservationEntry(
        UUID orderId, UUID sagaId, Map<String, Integer> quantities, State state, Instant changedAt) implements Entry {
    /// The reservation states of inventory-service, plus `MISSING` for a reservation that is not stored.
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
