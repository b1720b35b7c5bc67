package io.highwater.contracts.payments;

import java.util.UUID;

/// A command to the payment service, sent on [io.highwater.contracts.Topics#PAYMENT_COMMANDS].
public sealed interface PaymentCommand permits AuthorizePayment, CapturePayment, VoidPayment, RefundPayment {
    UUID sagaId();

    UUID orderId();
}
