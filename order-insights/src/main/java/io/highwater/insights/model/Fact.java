package io.highwater.insights.model;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/// An event that occurs at most once per order: its placement, its ending or its refund.
public sealed interface Fact {
    UUID orderId();

    String userId();

    Instant at();

    /// The order was placed, which starts its saga.
    ///
    /// @param pieces the quantities by SKU
    record Placement(UUID orderId, String userId, Instant at, long cents, Map<String, Long> pieces) implements Fact {}

    /// The order was shipped or rejected, which ends its saga.
    ///
    /// @param outcome [#SHIPPED], or the reason for the rejection
    record Ending(UUID orderId, String userId, Instant at, String outcome) implements Fact {
        public static final String SHIPPED = "SHIPPED";

        public boolean ships() {
            return outcome.equals(SHIPPED);
        }
    }

    /// The order was returned and refunded.
    record Refund(UUID orderId, String userId, Instant at, long cents) implements Fact {}
}
