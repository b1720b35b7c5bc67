package io.highwater.contracts.payments;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// Places a hold on the customer's credit. The reply is [PaymentAuthorized] or [PaymentDeclined].
@MessageType("AuthorizePayment.v1")
public record AuthorizePayment(UUID sagaId, UUID orderId, String userId, long amountCents) implements PaymentCommand {}
