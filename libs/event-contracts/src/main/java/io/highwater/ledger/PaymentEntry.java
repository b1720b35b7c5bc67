package io.highwater.ledger;

import java.time.Instant;
import java.util.UUID;

/// The payment of an order.
///
/// @param userId empty if it was voided before it was authorized
public record PaymentEntry(UUID orderId, UUID sagaId, String userId, long amountCents, State state, Instant changedAt)
        implements Entry {
    /// Those of payment-service, and one for a payment that is not stored.
    public enum State {
        MISSING,
        AUTHORIZED,
        DECLINED,
        CAPTURED,
        VOIDED,
        REFUNDED
    }

    @Override
    public String key() {
        return orderId.toString();
    }
}
