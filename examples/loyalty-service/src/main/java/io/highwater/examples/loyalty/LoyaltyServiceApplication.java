package io.highwater.examples.loyalty;

import io.highwater.outbox.consume.TopicSettings;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/// Starts the loyalty service.
@SpringBootApplication
public class LoyaltyServiceApplication {
    public static void main(String[] args) {
        SpringApplication.run(LoyaltyServiceApplication.class, args);
    }

    @Bean
    NewTopic loyaltyEvents(TopicSettings topics) {
        return topics.topic(PointsListener.TOPIC);
    }
}
