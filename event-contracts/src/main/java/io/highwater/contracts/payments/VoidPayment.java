package io.highwater.contracts.payments;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// Compensates [AuthorizePayment], and blocks an authorization that has not arrived yet. The reply is [PaymentVoided].
@MessageType("VoidPayment.v1")
public record VoidPayment(UUID sagaId, UUID orderId) implements PaymentCommand {}
