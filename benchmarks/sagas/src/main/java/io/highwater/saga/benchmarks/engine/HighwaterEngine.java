package io.highwater.saga.benchmarks.engine;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.consume.PreparesBatches;
import io.highwater.outbox.participant.SagaSteps;
import io.highwater.saga.Sagas;
import io.highwater.saga.benchmarks.shop.PlacedOrder;
import io.highwater.saga.benchmarks.shop.SagaStarter;
import io.highwater.saga.benchmarks.shop.Shop;
import io.highwater.saga.engine.Exchange;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.Step;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;

/// A Highwater orchestrator and three participants, with default settings. Each command and reply passes through the
/// outbox, the relay and the broker.
@Configuration(proxyBeanMethods = false)
@Profile("highwater")
class HighwaterEngine {
    private static final String REPLIES = "replies";

    @MessageType("Reserve.v1")
    record Reserve(UUID sagaId, PlacedOrder order) {}

    @MessageType("Reserved.v1")
    record Reserved(UUID sagaId) {}

    @MessageType("Authorize.v1")
    record Authorize(UUID sagaId, PlacedOrder order) {}

    @MessageType("Authorized.v1")
    record Authorized(UUID sagaId) {}

    @MessageType("Capture.v1")
    record Capture(UUID sagaId, PlacedOrder order) {}

    @MessageType("Captured.v1")
    record Captured(UUID sagaId) {}

    @MessageType("Confirm.v1")
    record Confirm(UUID sagaId, PlacedOrder order) {}

    @MessageType("Confirmed.v1")
    record Confirmed(UUID sagaId) {}

    @MessageType("Ship.v1")
    record Ship(UUID sagaId, PlacedOrder order) {}

    @MessageType("Shipped.v1")
    record Shipped(UUID sagaId) {}

    @Bean
    static SagaDefinition<PlacedOrder> orderSaga() {
        return SagaDefinition.of("order", 1, PlacedOrder.class)
                .step(Step.pivot("reserve", ask("inventory", Reserve::new, Reserved.class)))
                .step(Step.retriable("authorize", ask("payments", Authorize::new, Authorized.class)))
                .step(Step.retriable("capture", ask("payments", Capture::new, Captured.class)))
                .step(Step.retriable("confirm", ask("orders", Confirm::new, Confirmed.class)))
                .step(Step.retriable("ship", ask("orders", Ship::new, Shipped.class)))
                .repliesOn(REPLIES)
                .build();
    }

    private static Exchange<PlacedOrder> ask(
            String topic, BiFunction<UUID, PlacedOrder, Object> command, Class<?> reply) {
        return Exchange.ask(topic, ask -> command.apply(ask.sagaId(), ask.data()), reply);
    }

    @Bean
    SagaStarter starter(Sagas sagas) {
        return order -> sagas.start("order", order.orderId().toString(), order);
    }

    @Bean
    Inventory inventory(SagaSteps steps, Shop shop, @Value("${batches}") boolean batches) {
        return batches ? new BatchedInventory(steps, shop) : new Inventory(steps, shop);
    }

    @Bean
    Payments payments(SagaSteps steps, Shop shop, @Value("${batches}") boolean batches) {
        return batches ? new BatchedPayments(steps, shop) : new Payments(steps, shop);
    }

    @Bean
    Orders orders(SagaSteps steps, Shop shop, @Value("${batches}") boolean batches) {
        return batches ? new BatchedOrders(steps, shop) : new Orders(steps, shop);
    }

    /// Each table has one consumer that locks its rows, so batches cannot deadlock and need no preparation.
    interface Batched extends PreparesBatches {

        @Override
        default void prepare(List<Object> messages) {}
    }

    static class BatchedInventory extends Inventory implements Batched {

        BatchedInventory(SagaSteps steps, Shop shop) {
            super(steps, shop);
        }
    }

    static class BatchedPayments extends Payments implements Batched {

        BatchedPayments(SagaSteps steps, Shop shop) {
            super(steps, shop);
        }
    }

    static class BatchedOrders extends Orders implements Batched {

        BatchedOrders(SagaSteps steps, Shop shop) {
            super(steps, shop);
        }
    }

    @KafkaListener(groupId = "inventory", topics = "inventory")
    static class Inventory {

        private final SagaSteps steps;
        private final Shop shop;

        Inventory(SagaSteps steps, Shop shop) {
            this.steps = steps;
            this.shop = shop;
        }

        @KafkaHandler
        void on(Reserve command) {
            steps.executeOnce(REPLIES, command.sagaId(), "reserve", Reserved.class, () -> {
                shop.reserve(command.order());
                return new Reserved(command.sagaId());
            });
        }
    }

    @KafkaListener(groupId = "payments", topics = "payments")
    static class Payments {

        private final SagaSteps steps;
        private final Shop shop;

        Payments(SagaSteps steps, Shop shop) {
            this.steps = steps;
            this.shop = shop;
        }

        @KafkaHandler
        void on(Authorize command) {
            steps.executeOnce(REPLIES, command.sagaId(), "authorize", Authorized.class, () -> {
                shop.authorize(command.order());
                return new Authorized(command.sagaId());
            });
        }

        @KafkaHandler
        void on(Capture command) {
            steps.executeOnce(REPLIES, command.sagaId(), "capture", Captured.class, () -> {
                shop.capture(command.order());
                return new Captured(command.sagaId());
            });
        }
    }

    @KafkaListener(groupId = "orders", topics = "orders")
    static class Orders {

        private final SagaSteps steps;
        private final Shop shop;

        Orders(SagaSteps steps, Shop shop) {
            this.steps = steps;
            this.shop = shop;
        }

        @KafkaHandler
        void on(Confirm command) {
            steps.executeOnce(REPLIES, command.sagaId(), "confirm", Confirmed.class, () -> {
                shop.confirm(command.order());
                return new Confirmed(command.sagaId());
            });
        }

        @KafkaHandler
        void on(Ship command) {
            steps.executeOnce(REPLIES, command.sagaId(), "ship", Shipped.class, () -> {
                shop.ship(command.order());
                return new Shipped(command.sagaId());
            });
        }
    }
}
