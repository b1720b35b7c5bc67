package io.highwater.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.runner.directory.Addresses;
import io.highwater.runner.topology.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// Checks that the worker of `up --connect` runs its source and sink. [ConnectTrials] also kills processes.
@DisabledIfSystemProperty(named = "platform.connect", matches = "false", disabledReason = "needs Kafka Connect")
@ExtendWith(PlatformLifecycle.class)
@Tag("full")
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

    @Test
    void theDeadLettersOfTheSinkDoNotExpire() {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "connect-dead-letters");
        try (var admin = Admin.create(platform.kafka())) {
            await().atMost(Duration.ofMinutes(5))
                    .ignoreExceptions()
                    .until(
                            () -> admin.describeConfigs(List.of(topic)).all().get().values().stream()
                                    .map(settings ->
                                            settings.get("retention.ms").value())
                                    .toList(),
                            List.of("-1")::equals);
        }
    }

    @Test
    void thePageOfAnotherSiteCannotChangeAConnector() throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(
                        Addresses.local(platform.directory().ports()).of(Ports.CONNECT) + "/connectors/none/restart"))
                .header("Origin", "https://other.example")
                .POST(BodyPublishers.noBody());

        try (var http = HttpClient.newHttpClient()) {
            var answer = http.send(request.build(), BodyHandlers.ofString());

            assertThat(answer.statusCode()).isEqualTo(403);
            assertThat(answer.body()).contains("HIGHWATER_REST_ORIGINS");
        }
    }
}
