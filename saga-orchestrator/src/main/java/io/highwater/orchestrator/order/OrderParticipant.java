package io.highwater.orchestrator.order;

import io.highwater.contracts.Topics;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.saga.engine.Exchange;
import io.highwater.saga.engine.Exchange.Ask;
import java.util.function.Function;

/// The order service as a participant. It starts both sagas, and replies with its ordinary events, which name the
/// order.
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
