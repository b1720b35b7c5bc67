package io.highwater.contracts.payments;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// The payment was voided, so no credit is held for the order.
@MessageType("PaymentVoided.v1")
public record PaymentVoided(UUID sagaId, UUID orderId) implements PaymentReply {}
