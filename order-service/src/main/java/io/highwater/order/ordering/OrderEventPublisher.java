package io.highwater.order.ordering;

import io.highwater.contracts.Topics;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Tells the world about orders, with the transaction that changes them.
@Component
class OrderEventPublisher {
    private final Outbox outbox;

    OrderEventPublisher(Outbox outbox) {
        this.outbox = outbox;
    }

    /// The order's id is the correlation id of everything that follows from it.
    ///
    /// @param id the same when the same is told again
    void publish(UUID id, OrderEvent event) {
        var order = event.orderId().toString();
        outbox.append(OutboxMessage.of(Topics.ORDERS_EVENTS, event.userId(), event)
                .withId(id)
                .withSubject(order)
                .withCorrelationId(order));
    }
}
