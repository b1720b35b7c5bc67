package io.highwater.insights.model;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/// Something that happens to an order at most once.
public sealed interface Fact {
    UUID orderId();

    String userId();

    Instant at();

    /// The saga of the order begins.
    ///
    /// @param pieces by SKU
    record Placement(UUID orderId, String userId, Instant at, long cents, Map<String, Long> pieces) implements Fact {}

    /// The saga of the order ends.
    ///
    /// @param outcome [#SHIPPED], or the reason of the rejection
    record Ending(UUID orderId, String userId, Instant at, String outcome) implements Fact {
        public static final String SHIPPED = "SHIPPED";

        public boolean ships() {
            return outcome.equals(SHIPPED);
        }
    }

    /// The order came back and was paid back.
    record Refund(UUID orderId, String userId, Instant at, long cents) implements Fact {}
}
