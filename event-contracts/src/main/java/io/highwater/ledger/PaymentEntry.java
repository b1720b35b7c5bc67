package io.highwater.ledger;

import java.time.Instant;
import java.util.UUID;

/// The ledger entry of an order's payment.
///
/// @param userId empty if the payment was voided before it was authorized
public record PaymentEntry(UUID orderId, UUID sagaId, String userId, long amountCents, State state, Instant changedAt)
        implements Entry {
    /// The payment states of payment-service, plus `MISSING` for a payment that is not stored.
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
