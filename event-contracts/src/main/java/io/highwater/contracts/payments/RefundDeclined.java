package io.highwater.contracts.payments;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// The refund was declined. `reason` is `NOT_CAPTURED` or another upper-case code.
@MessageType("RefundDeclined.v1")
public record RefundDeclined(UUID sagaId, UUID orderId, String reason, String detail) implements PaymentReply {}
