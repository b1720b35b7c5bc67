package io.highwater.payment.credit.messaging;

import io.highwater.contracts.Topics;
import io.highwater.contracts.payments.AuthorizePayment;
import io.highwater.contracts.payments.CapturePayment;
import io.highwater.contracts.payments.RefundPayment;
import io.highwater.contracts.payments.VoidPayment;
import io.highwater.payment.credit.PaymentService;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/// Receives saga commands. A repeated command gets the stored reply again.
@Component
@KafkaListener(groupId = "payment-service", topics = Topics.PAYMENT_COMMANDS)
class PaymentCommandListener {
    private final PaymentService paymentService;

    PaymentCommandListener(PaymentService paymentService) {
        this.paymentService = paymentService;
    }

    @KafkaHandler
    void on(AuthorizePayment command) {
        paymentService.authorize(command.sagaId(), command.orderId(), command.userId(), command.amountCents());
    }

    @KafkaHandler
    void on(CapturePayment command) {
        paymentService.capture(command.sagaId(), command.orderId());
    }

    @KafkaHandler
    void on(VoidPayment command) {
        paymentService.voidPayment(command.sagaId(), command.orderId());
    }

    @KafkaHandler
    void on(RefundPayment command) {
        paymentService.refund(command.sagaId(), command.orderId());
    }
}
