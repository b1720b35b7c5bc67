package io.highwater.features.benchmarks;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.participant.SagaSteps;
import io.highwater.saga.engine.Exchange;
import io.highwater.saga.engine.ForEach;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.Step;
import java.util.List;
import java.util.UUID;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.KafkaListener;

/// A saga with one command for each of its items, and its participant.
@Configuration(proxyBeanMethods = false)
class FanOutSaga {

    static final String TYPE = "fan-out";

    record Data(List<Item> items) {}

    @MessageType("Store.v1")
    record Store(UUID sagaId, Item item) {}

    @MessageType("Stored.v1")
    record Stored() {}

    private final SagaSteps steps;
    private final Effects effects;

    FanOutSaga(SagaSteps steps, Effects effects) {
        this.steps = steps;
        this.effects = effects;
    }

    @Bean
    static SagaDefinition<Data> fanOut() {
        Exchange<Item> store = Exchange.ask("commands", ask -> new Store(ask.sagaId(), ask.data()), Stored.class);
        return SagaDefinition.of(TYPE, 1, Data.class)
                .step(ForEach.of(Data::items, Item.class).step(Step.retriable("store", store)))
                .repliesOn("replies")
                .build();
    }

    @KafkaListener(groupId = "commands", topics = "commands")
    void on(Store command) {
        steps.executeOnce("replies", command.sagaId(), "store", Stored.class, () -> {
            effects.add("commands", List.of(command.item()));
            return new Stored();
        });
    }
}
