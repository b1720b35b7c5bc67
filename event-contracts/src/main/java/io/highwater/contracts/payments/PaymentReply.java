package io.highwater.contracts.payments;

import java.util.UUID;

/// A payment service reply on [io.highwater.contracts.Topics#SAGA_REPLIES], with the command's id as causation id.
public sealed interface PaymentReply
        permits PaymentAuthorized, PaymentDeclined, PaymentCaptured, PaymentVoided, PaymentRefunded, RefundDeclined {
    UUID sagaId();

    UUID orderId();
}
