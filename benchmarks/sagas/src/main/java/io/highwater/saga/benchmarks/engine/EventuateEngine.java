package io.highwater.saga.benchmarks.engine;

import static io.eventuate.tram.commands.consumer.CommandHandlerReplyBuilder.withSuccess;
import static io.eventuate.tram.sagas.participant.SagaCommandHandlersBuilder.fromChannel;

import io.eventuate.tram.commands.common.Command;
import io.eventuate.tram.commands.consumer.CommandMessage;
import io.eventuate.tram.commands.consumer.CommandWithDestination;
import io.eventuate.tram.commands.consumer.CommandWithDestinationBuilder;
import io.eventuate.tram.messaging.common.Message;
import io.eventuate.tram.sagas.orchestration.SagaDefinition;
import io.eventuate.tram.sagas.orchestration.SagaInstanceFactory;
import io.eventuate.tram.sagas.participant.SagaCommandDispatcher;
import io.eventuate.tram.sagas.participant.SagaCommandDispatcherFactory;
import io.eventuate.tram.sagas.simpledsl.SimpleSaga;
import io.eventuate.tram.sagas.spring.orchestration.SagaOrchestratorConfiguration;
import io.eventuate.tram.sagas.spring.participant.SagaParticipantConfiguration;
import io.eventuate.tram.spring.jdbckafka.TramJdbcKafkaConfiguration;
import io.highwater.saga.benchmarks.shop.PlacedOrder;
import io.highwater.saga.benchmarks.shop.SagaStarter;
import io.highwater.saga.benchmarks.shop.Shop;
import java.util.function.Consumer;
import java.util.function.Function;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;

/// An Eventuate orchestrator and three participants. Messages pass through the outbox, the CDC service and Kafka.
@Configuration(proxyBeanMethods = false)
@Profile("eventuate")
@Import({SagaOrchestratorConfiguration.class, SagaParticipantConfiguration.class, TramJdbcKafkaConfiguration.class})
class EventuateEngine {
    interface Step extends Command {
        PlacedOrder order();
    }

    record Reserve(PlacedOrder order) implements Step {}

    record Authorize(PlacedOrder order) implements Step {}

    record Capture(PlacedOrder order) implements Step {}

    record Confirm(PlacedOrder order) implements Step {}

    record Ship(PlacedOrder order) implements Step {}

    static class OrderSaga implements SimpleSaga<PlacedOrder> {
        private final SagaDefinition<PlacedOrder> definition = step().invokeParticipant(send("inventory", Reserve::new))
                .step()
                .invokeParticipant(send("payments", Authorize::new))
                .step()
                .invokeParticipant(send("payments", Capture::new))
                .step()
                .invokeParticipant(send("orders", Confirm::new))
                .step()
                .invokeParticipant(send("orders", Ship::new))
                .build();

        @Override
        public SagaDefinition<PlacedOrder> getSagaDefinition() {
            return definition;
        }

        @Override
        public String getSagaType() {
            return "order";
        }

        private static Function<PlacedOrder, CommandWithDestination> send(
                String channel, Function<PlacedOrder, Step> command) {
            return order -> CommandWithDestinationBuilder.send(command.apply(order))
                    .to(channel)
                    .build();
        }
    }

    @Bean
    OrderSaga orderSaga() {
        return new OrderSaga();
    }

    @Bean
    SagaStarter starter(SagaInstanceFactory sagas, OrderSaga saga) {
        return order -> sagas.create(saga, order);
    }

    @Bean
    SagaCommandDispatcher inventoryDispatcher(SagaCommandDispatcherFactory factory, Shop shop) {
        return factory.make(
                "inventory",
                fromChannel("inventory")
                        .onMessage(Reserve.class, run(shop::reserve))
                        .build());
    }

    @Bean
    SagaCommandDispatcher paymentsDispatcher(SagaCommandDispatcherFactory factory, Shop shop) {
        return factory.make(
                "payments",
                fromChannel("payments")
                        .onMessage(Authorize.class, run(shop::authorize))
                        .onMessage(Capture.class, run(shop::capture))
                        .build());
    }

    @Bean
    SagaCommandDispatcher orderingDispatcher(SagaCommandDispatcherFactory factory, Shop shop) {
        return factory.make(
                "orders",
                fromChannel("orders")
                        .onMessage(Confirm.class, run(shop::confirm))
                        .onMessage(Ship.class, run(shop::ship))
                        .build());
    }

    private static <C extends Step> Function<CommandMessage<C>, Message> run(Consumer<PlacedOrder> step) {
        return message -> {
            step.accept(message.getCommand().order());
            return withSuccess();
        };
    }
}
