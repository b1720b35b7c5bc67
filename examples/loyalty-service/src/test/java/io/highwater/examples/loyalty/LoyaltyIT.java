package io.highwater.examples.loyalty;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.contracts.Topics;
import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderReturned;
import io.highwater.outbox.MessageTypes;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.kafka.core.KafkaTemplate;
import tools.jackson.databind.json.JsonMapper;

/// Tests the service with a real broker and a real relay, to which two settings add the service's database.
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
@Tag("full")
class LoyaltyIT {
    static {
        TestDatabase.useForServices();
        TestBroker.useForServices();
        TestDatabase.create("loyalty");
    }

    private static final Path RELAY_LOG = Path.of("target", "relay.log");

    @TempDir
    private static Path directory;

    private static Process relay;

    @Autowired
    private KafkaTemplate<byte[], byte[]> kafka;

    @Autowired
    private JsonMapper json;

    private final UUID order = UUID.randomUUID();
    private final String user = "user-" + order;

    @BeforeAll
    static void startRelay() throws IOException {
        var jar = System.getProperty("relay.jar", "../../outbox-relay/target/outbox-relay.jar");
        var command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m",
                "-jar",
                jar,
                "--server.port=0",
                "--highwater.catalog.relay-sources=false",
                "--highwater.relay.sources.loyalty.database=loyalty",
                "--highwater.relay.bootstrap-servers=" + TestBroker.bootstrapServers(),
                "--highwater.relay.host=" + TestDatabase.host(),
                "--highwater.relay.port=" + TestDatabase.port(),
                "--highwater.relay.data-directory=" + directory);
        // If the relay inherited this JVM's output and outlived the test, the build would hang.
        relay = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(RELAY_LOG.toFile())
                .start();
    }

    @AfterAll
    static void stopRelay() throws IOException, InterruptedException {
        relay.destroy();
        boolean hasEnded = relay.waitFor(30, TimeUnit.SECONDS);
        relay.destroyForcibly();
        assertThat(hasEnded)
                .as("the relay ends when asked to; its log:%n%s", Files.readString(RELAY_LOG))
                .isTrue();
    }

    @Test
    void pointsAreCountedOnceAndAnnounced() {
        var confirmed = new OrderConfirmed(order, user, 4999, Instant.EPOCH);
        var id = UUID.randomUUID().toString();
        send(id, confirmed);
        send(id, confirmed);
        send(UUID.randomUUID().toString(), new OrderReturned(order, user, 4999, Instant.EPOCH));

        assertThat(announced(2))
                .containsExactly(
                        "{\"userId\":\"%s\",\"points\":49}".formatted(user),
                        "{\"userId\":\"%s\",\"points\":0}".formatted(user));
    }

    private void send(String id, Object event) {
        var sent = new ProducerRecord<>(Topics.ORDERS_EVENTS, user.getBytes(UTF_8), json.writeValueAsBytes(event));
        Map.of("ce_id", id, "ce_type", MessageTypes.of(event.getClass()).orElseThrow())
                .forEach((name, value) -> sent.headers().add(name, value.getBytes(UTF_8)));
        kafka.send(sent).join();
    }

    /// Returns the events for this user that the relay has published to the topic.
    private List<String> announced(int count) {
        var settings = Map.<String, Object>of(
                "bootstrap.servers",
                TestBroker.bootstrapServers(),
                "group.id",
                "reader-" + order,
                "auto.offset.reset",
                "earliest");
        var found = new ArrayList<String>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(PointsListener.TOPIC));
            await().atMost(Duration.ofMinutes(5)).until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(message -> {
                    if (message.key().equals(user)) {
                        found.add(message.value());
                    }
                });
                return found.size() >= count;
            });
        }
        return found;
    }
}
