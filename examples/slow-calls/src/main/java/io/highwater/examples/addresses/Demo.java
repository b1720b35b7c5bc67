package io.highwater.examples.addresses;

import java.time.Duration;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.CommandLineRunner;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Simulates the service that publishes the addresses, and logs how long their checks took.
@Component
record Demo(KafkaTemplate<String, String> kafka, JdbcClient jdbc) implements CommandLineRunner {
    private static final Logger LOG = LoggerFactory.getLogger(Demo.class);
    private static final int CUSTOMERS = 100;

    @Override
    public void run(String... args) throws InterruptedException {
        var prefix = UUID.randomUUID() + "-";
        for (var number = 1; number <= CUSTOMERS; number++) {
            send(new AddressEntered(prefix + number, number + " Mill Road"));
        }
        var progress = progressOf(prefix);
        while (progress.checked() < CUSTOMERS) {
            Thread.sleep(Duration.ofMillis(200));
            progress = progressOf(prefix);
        }
        LOG.info("Checked {} addresses in {} ms", progress.checked(), progress.milliseconds());
    }

    private void send(AddressEntered entered) {
        kafka.send(MessageBuilder.withPayload(JsonMapper.shared().writeValueAsString(entered))
                        .setHeader(KafkaHeaders.TOPIC, AddressEntered.TOPIC)
                        .setHeader(KafkaHeaders.KEY, entered.customer())
                        .setHeader("ce_id", UUID.randomUUID().toString())
                        .setHeader("ce_type", AddressEntered.TYPE)
                        .build())
                .join();
    }

    record Progress(int checked, long milliseconds) {}

    private Progress progressOf(String prefix) {
        return jdbc.sql("""
            SELECT count(*) AS checked, coalesce(1000 * extract(epoch FROM max(ended_at) - min(begun_at)), 0) AS milliseconds
            FROM checked_address WHERE starts_with(customer, ?)\
            """).param(prefix).query(Progress.class).single();
    }
}
