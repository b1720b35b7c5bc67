package io.highwater.order.ordering;

import io.highwater.contracts.Topics;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Publishes the events of orders through the outbox, in the transaction that changes the order.
@Component
class OrderEventPublisher {
    private final Outbox outbox;

    OrderEventPublisher(Outbox outbox) {
        this.outbox = outbox;
    }

    /// Appends an event to the outbox, with the order id as the correlation id of all resulting messages.
    ///
    /// @param id the message id, which stays the same when an event is published again
    void publish(UUID id, OrderEvent event) {
        var order = event.orderId().toString();
        outbox.append(OutboxMessage.of(Topics.ORDERS_EVENTS, event.userId(), event)
                .withId(id)
                .withSubject(order)
                .withCorrelationId(order));
    }
}
