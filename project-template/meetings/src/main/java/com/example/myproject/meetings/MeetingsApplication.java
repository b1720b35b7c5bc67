package com.example.myproject.meetings;

import com.example.myproject.contracts.MeetingsMessages;
import io.highwater.outbox.consume.TopicSettings;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/// Starts the service, and declares its topics. They must also be among its `writes` in `services.yml`.
@SpringBootApplication
public class MeetingsApplication {
    public static void main(String[] args) {
        SpringApplication.run(MeetingsApplication.class, args);
    }

    /// The events are kept for ever, so that a read model can be built from them at any time.
    @Bean
    NewTopic events(TopicSettings topics) {
        return topics.topic(MeetingsMessages.EVENTS).configs(Map.of("retention.ms", "-1"));
    }
}
