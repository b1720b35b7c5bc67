package io.highwater.contracts.payments;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// The captured amount was refunded.
@MessageType("PaymentRefunded.v1")
public record PaymentRefunded(UUID sagaId, UUID orderId, long amountCents) implements PaymentReply {}
