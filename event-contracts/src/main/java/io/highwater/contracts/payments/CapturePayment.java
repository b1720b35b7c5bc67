package io.highwater.contracts.payments;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// Captures the held amount, as the pivot of the order saga. The reply is [PaymentCaptured] or [PaymentDeclined].
@MessageType("CapturePayment.v1")
public record CapturePayment(UUID sagaId, UUID orderId) implements PaymentCommand {}
