package io.highwater.orchestrator.order;

import io.highwater.contracts.orders.OrderEvent;
import io.highwater.saga.engine.Exchange;
import io.highwater.saga.engine.Exchange.Ask;
import java.util.function.Function;

/// The former name of [OrderParticipant], which sagas that follow the tutorial of 1.0.0 or earlier still use. It is not
/// annotated as deprecated, because the build treats that warning as an error.
final class OrderService {
    private OrderService() {}

    static <D> Exchange<D> tell(Function<Ask<D>, Object> command, Class<? extends OrderEvent> done) {
        return OrderParticipant.tell(command, done);
    }

    static String orderId(OrderEvent event) {
        return OrderParticipant.orderId(event);
    }
}
