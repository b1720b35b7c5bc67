package io.highwater.order.ordering.messaging;

import io.highwater.contracts.Topics;
import io.highwater.contracts.orders.CompleteReturn;
import io.highwater.contracts.orders.ConfirmOrder;
import io.highwater.contracts.orders.RejectOrder;
import io.highwater.contracts.orders.RejectReturn;
import io.highwater.contracts.orders.ShipOrder;
import io.highwater.order.ordering.OrderCommandHandler;
import io.highwater.outbox.consume.EveryDelivery;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/// Receives saga commands. A repeated command publishes the same event again.
@Component
@EveryDelivery
@KafkaListener(groupId = "order-service", topics = Topics.ORDER_COMMANDS)
class OrderCommandListener {
    private final OrderCommandHandler commandHandler;

    OrderCommandListener(OrderCommandHandler commandHandler) {
        this.commandHandler = commandHandler;
    }

    @KafkaHandler
    void on(ConfirmOrder command) {
        commandHandler.confirm(command.orderId());
    }

    @KafkaHandler
    void on(ShipOrder command) {
        commandHandler.ship(command.orderId());
    }

    @KafkaHandler
    void on(RejectOrder command) {
        commandHandler.reject(command.orderId(), command.reason(), command.detail());
    }

    @KafkaHandler
    void on(CompleteReturn command) {
        commandHandler.completeReturn(command.orderId());
    }

    @KafkaHandler
    void on(RejectReturn command) {
        commandHandler.rejectReturn(command.orderId(), command.reason(), command.detail());
    }
}
