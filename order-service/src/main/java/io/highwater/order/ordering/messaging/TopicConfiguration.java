package io.highwater.order.ordering.messaging;

import io.highwater.contracts.Topics;
import io.highwater.outbox.consume.TopicSettings;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Declares the topics that this service publishes to.
@Configuration(proxyBeanMethods = false)
class TopicConfiguration {
    @Bean
    NewTopic ordersEvents(TopicSettings topics) {
        return topics.topic(Topics.ORDERS_EVENTS);
    }

    @Bean
    @ConditionalOnBooleanProperty("highwater.reviews.enabled")
    NewTopic reviewRequests(TopicSettings topics) {
        return topics.topic(Topics.REVIEW_REQUESTS);
    }
}
