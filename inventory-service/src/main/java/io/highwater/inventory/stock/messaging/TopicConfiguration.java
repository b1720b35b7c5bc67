package io.highwater.inventory.stock.messaging;

import io.highwater.contracts.Topics;
import io.highwater.outbox.consume.TopicSettings;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Declares the topics that this service publishes to.
@Configuration(proxyBeanMethods = false)
class TopicConfiguration {
    @Bean
    NewTopic inventoryEvents(TopicSettings topics) {
        return topics.topic(Topics.INVENTORY_EVENTS);
    }

    @Bean
    NewTopic sagaReplies(TopicSettings topics) {
        return topics.topic(Topics.SAGA_REPLIES);
    }
}
