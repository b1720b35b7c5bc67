package io.highwater.contracts.payments;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// Refunds the captured amount, as the pivot of the return saga. The reply is [PaymentRefunded] or [RefundDeclined].
@MessageType("RefundPayment.v1")
public record RefundPayment(UUID sagaId, UUID orderId) implements PaymentCommand {}
