package io.highwater.notification.delivery.messaging;

import io.highwater.contracts.Topics;
import io.highwater.contracts.orders.CancellationRequested;
import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderRejected;
import io.highwater.contracts.orders.OrderReturned;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.contracts.orders.ReturnRejected;
import io.highwater.contracts.orders.ReturnRequested;
import io.highwater.notification.delivery.CustomerEvent;
import io.highwater.notification.mode.WorkerMode;
import io.highwater.outbox.Envelope;
import java.time.Instant;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Notifies customers of the events of their orders.
@Component
@WorkerMode
public class OrderEventListener {
    private final DeliveryCreator deliveries;

    OrderEventListener(DeliveryCreator deliveries) {
        this.deliveries = deliveries;
    }

    @KafkaListener(groupId = "notification-service", topics = Topics.ORDERS_EVENTS)
    @Transactional
    public void handle(OrderEvent event, Envelope envelope) {
        if (event instanceof CancellationRequested request && request.operator() != null) {
            return; // The customer has not asked for it, and learns of it from the rejection.
        }
        deliveries.create(new CustomerEvent(event, event.orderId(), event.userId(), timeOf(event)), envelope);
    }

    private static Instant timeOf(OrderEvent event) {
        return switch (event) {
            case OrderPlaced placed -> placed.placedAt();
            case OrderConfirmed confirmed -> confirmed.confirmedAt();
            case OrderShipped shipped -> shipped.shippedAt();
            case OrderRejected rejected -> rejected.rejectedAt();
            case CancellationRequested requested -> requested.requestedAt();
            case ReturnRequested requested -> requested.requestedAt();
            case OrderReturned returned -> returned.returnedAt();
            case ReturnRejected rejected -> rejected.rejectedAt();
        };
    }
}
