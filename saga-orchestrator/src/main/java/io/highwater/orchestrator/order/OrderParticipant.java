package io.highwater.orchestrator.order;

import io.highwater.contracts.Topics;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.saga.engine.Exchange;
import io.highwater.saga.engine.Exchange.Ask;
import java.util.function.Function;

/// Helpers for the order service as a saga participant. That service starts both sagas, and replies with its ordinary
/// events, which are correlated by order id.
final class OrderParticipant {
    private OrderParticipant() {}

    static <D> Exchange<D> tell(Function<Ask<D>, Object> command, Class<? extends OrderEvent> done) {
        return Exchange.ask(Topics.ORDER_COMMANDS, command, done)
                .notSkippable("tells the service that started the saga, which must get the result");
    }

    static String orderId(OrderEvent event) {
        return event.orderId().toString();
    }
}
