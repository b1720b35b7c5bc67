package io.highwater.contracts.payments;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// The authorized amount was captured.
@MessageType("PaymentCaptured.v1")
public record PaymentCaptured(UUID sagaId, UUID orderId, long amountCents) implements PaymentReply {}
