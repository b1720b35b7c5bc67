package io.highwater.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// The worker of `up --connect` runs its source and its sink. [ConnectTrials] does the same under kills.
@DisabledIfSystemProperty(named = "platform.connect", matches = "false", disabledReason = "needs Kafka Connect")
@ExtendWith(PlatformLifecycle.class)
class KafkaConnectIT {
    private final Platform platform = Platform.running();

    @Test
    void aShippedOrderIsCopiedFromTheOutboxAndWrittenToAFile() throws InterruptedException {
        String order = Shop.of(platform).place("alice", "book", 1);

        var patiently = await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofSeconds(1));
        patiently.untilAsserted(() -> {
            try (var files = Files.walk(platform.directory().folder("connect"))) {
                assertThat(files).anyMatch(file -> file.endsWith(order + ".json"));
            }
        });
        patiently.untilAsserted(() -> assertThat(TopicRecords.in(platform.kafka()))
                .filteredOn(record -> record.topic().equals("connect-orders_events"))
                .anyMatch(record -> new String(record.value(), UTF_8).contains(order)));
    }
}
