package io.highwater.relay.benchmarks.bank;

import io.highwater.outbox.Outbox;
import java.util.UUID;
import java.util.function.Consumer;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

/// Defines three ways to publish an event in a transaction. All other code is shared by the contestants.
@SpringBootApplication
public class BankApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(BankApplication.class, arguments).close();
    }

    @Bean
    @Profile("highwater")
    Consumer<Deposited> highwater(Outbox outbox) {
        return event -> outbox.append(Deposited.TOPIC, String.valueOf(event.account()), event);
    }

    @Bean
    @Profile("modulith")
    Consumer<Deposited> modulith(ApplicationEventPublisher events) {
        return events::publishEvent;
    }

    /// The rows are never deleted, which spares this contestant the usual second statement.
    @Bean
    @Profile("debezium")
    Consumer<Deposited> debezium(JdbcClient jdbc) {
        return event -> jdbc.sql("INSERT INTO outbox VALUES (?, 'account', ?, 'Deposited', ?::jsonb)")
                .params(
                        UUID.randomUUID(),
                        String.valueOf(event.account()),
                        JsonMapper.shared().writeValueAsString(event))
                .update();
    }
}
