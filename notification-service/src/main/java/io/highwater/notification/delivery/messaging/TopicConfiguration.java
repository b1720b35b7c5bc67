package io.highwater.notification.delivery.messaging;

import io.highwater.contracts.Topics;
import io.highwater.outbox.consume.TopicSettings;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Declares the topics of dead-lettered and parked deliveries.
@Configuration(proxyBeanMethods = false)
class TopicConfiguration {
    @Bean
    NewTopic deadLetterTopic(TopicSettings topics) {
        return topics.topic(Topics.NOTIFICATIONS_DLQ);
    }

    @Bean
    NewTopic parkedTopic(TopicSettings topics) {
        return topics.topic(Topics.NOTIFICATIONS_PARKED);
    }
}
