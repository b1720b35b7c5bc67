package io.highwater.payment.credit.messaging;

import io.highwater.contracts.Topics;
import io.highwater.contracts.payments.AuthorizePayment;
import io.highwater.contracts.payments.CapturePayment;
import io.highwater.contracts.payments.RefundPayment;
import io.highwater.contracts.payments.VoidPayment;
import io.highwater.outbox.consume.EveryDelivery;
import io.highwater.outbox.consume.PreparesBatches;
import io.highwater.payment.credit.PayOrders;
import java.util.HashSet;
import java.util.List;
import java.util.UUID;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/// What the sagas command. A repeated command is answered again.
@Component
@EveryDelivery
@KafkaListener(groupId = "payment-service", topics = Topics.PAYMENT_COMMANDS)
class PaymentCommands implements PreparesBatches {
    private final PayOrders orders;

    PaymentCommands(PayOrders orders) {
        this.orders = orders;
    }

    @Override
    public void prepare(List<Object> messages) {
        var orderIds = new HashSet<UUID>();
        var payers = new HashSet<String>();
        for (var message : messages) {
            switch (message) {
                case AuthorizePayment command -> payers.add(command.userId());
                case CapturePayment command -> orderIds.add(command.orderId());
                case VoidPayment command -> orderIds.add(command.orderId());
                case RefundPayment command -> orderIds.add(command.orderId());
                default -> throw new IllegalArgumentException("no handler takes " + message.getClass());
            }
        }
        orders.lock(orderIds, payers);
    }

    @KafkaHandler
    void on(AuthorizePayment command) {
        orders.authorize(command.sagaId(), command.orderId(), command.userId(), command.amountCents());
    }

    @KafkaHandler
    void on(CapturePayment command) {
        orders.capture(command.sagaId(), command.orderId());
    }

    @KafkaHandler
    void on(VoidPayment command) {
        orders.cancel(command.sagaId(), command.orderId());
    }

    @KafkaHandler
    void on(RefundPayment command) {
        orders.refund(command.sagaId(), command.orderId());
    }
}
