package io.highwater.examples.addresses;

import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.config.TopicBuilder;

/// Sends addresses to one partition, and exits when the listener has checked them.
@SpringBootApplication
public class SlowCallsApplication {
    public static void main(String[] args) {
        SpringApplication.run(SlowCallsApplication.class, args).close();
    }

    @Bean
    NewTopic addresses() {
        return TopicBuilder.name(AddressEntered.TOPIC).partitions(1).build();
    }
}
