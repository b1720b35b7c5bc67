package com.example.courier.booking.messaging;

import com.example.courier.booking.Messages;
import io.highwater.contracts.Topics;
import io.highwater.outbox.consume.TopicSettings;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Declares the topics of the outbox. Each must also be among the service's `writes` in `services.yml`.
@Configuration(proxyBeanMethods = false)
class TopicConfiguration {
    @Bean
    NewTopic bookingEvents(TopicSettings topics) {
        return topics.topic(Messages.EVENTS);
    }

    @Bean
    NewTopic sagaReplies(TopicSettings topics) {
        return topics.topic(Topics.SAGA_REPLIES);
    }
}
