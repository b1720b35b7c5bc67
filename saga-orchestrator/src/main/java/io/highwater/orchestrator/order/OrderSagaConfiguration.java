package io.highwater.orchestrator.order;

import io.highwater.contracts.Topics;
import io.highwater.outbox.consume.TopicSettings;
import io.highwater.saga.engine.SagaDefinition;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Declares the sagas of orders and returns, and the topics of their commands.
@Configuration(proxyBeanMethods = false)
class OrderSagaConfiguration {
    @Bean
    SagaDefinition<PlacedOrder> orderSaga(OrderSagaSettings settings) {
        return OrderSaga.definition(settings.timing());
    }

    @Bean
    SagaDefinition<ReturnedOrder> returnSaga(OrderSagaSettings settings) {
        return ReturnSaga.definition(settings.timing());
    }

    @Bean
    NewTopic inventoryCommands(TopicSettings topics) {
        return topics.topic(Topics.INVENTORY_COMMANDS);
    }

    @Bean
    NewTopic paymentCommands(TopicSettings topics) {
        return topics.topic(Topics.PAYMENT_COMMANDS);
    }

    @Bean
    NewTopic orderCommands(TopicSettings topics) {
        return topics.topic(Topics.ORDER_COMMANDS);
    }
}
