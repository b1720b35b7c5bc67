package io.highwater.orchestrator.order;

import static io.highwater.contracts.Topics.ORDERS_EVENTS;
import static io.highwater.contracts.Topics.SAGA_REPLIES;
import static io.highwater.saga.engine.Exchange.ask;
import static io.highwater.saga.engine.Step.compensatable;

import io.highwater.contracts.courier.Courier;
import io.highwater.contracts.orders.CancellationRequested;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.OrderLine;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.outbox.consume.TopicSettings;
import io.highwater.saga.engine.Exchange.Ask;
import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.Step;
import io.highwater.saga.engine.Timing;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Version 2 of the order saga: it books a courier before the customer pays.
@Configuration(proxyBeanMethods = false)
class OrderSagaWithCourier {
    @Bean
    SagaDefinition<PlacedOrder> orderSagaVersion2(OrderSagaSettings settings) {
        return definition(settings.timing());
    }

    @Bean
    NewTopic courierCommands(TopicSettings topics) {
        return topics.topic(Courier.COMMANDS);
    }

    static SagaDefinition<PlacedOrder> definition(Timing timing) {
        var first = OrderSaga.definition(timing);
        return SagaDefinition.of(OrderSaga.TYPE, 2, PlacedOrder.class)
                .startedBy(ORDERS_EVENTS, OrderPlaced.class, OrderParticipant::orderId, PlacedOrder::of)
                .cancelledBy(ORDERS_EVENTS, CancellationRequested.class, OrderParticipant::orderId, OrderSaga::why)
                .step(first.step("reserve-stock").orElseThrow())
                .step(bookCourier())
                .step(first.step("authorize-payment").orElseThrow())
                .step(first.step("capture-payment").orElseThrow())
                .step(first.step("confirm-order").orElseThrow())
                .step(first.step("ship-order").orElseThrow())
                .rejection(first.rejection().orElseThrow())
                .repliesOn(SAGA_REPLIES)
                .repliesByBusinessKey(ORDERS_EVENTS, OrderEvent.class, OrderParticipant::orderId)
                .timing(timing)
                .build();
    }

    private static Step<PlacedOrder> bookCourier() {
        return compensatable(
                "book-courier",
                ask(Courier.COMMANDS, OrderSagaWithCourier::book, Courier.Booked.class)
                        .orRefusal(Courier.Refused.class, refused -> new Failure("NO_COURIER", refused.detail())),
                ask(Courier.COMMANDS, OrderSagaWithCourier::cancel, Courier.Cancelled.class));
    }

    private static Courier.Book book(Ask<PlacedOrder> ask) {
        int pieces = ask.data().lines().stream().mapToInt(OrderLine::quantity).sum();
        return new Courier.Book(ask.sagaId(), ask.data().orderId(), pieces);
    }

    private static Courier.Cancel cancel(Ask<PlacedOrder> ask) {
        return new Courier.Cancel(ask.sagaId(), ask.data().orderId());
    }
}
