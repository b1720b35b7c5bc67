package io.highwater.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.relay.source.DeliveryGuarantee;
import io.highwater.relay.source.SourceStatus;
import io.highwater.testing.TestBroker;
import io.highwater.testing.kafka.ApacheKafka;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Verifies on Apache Kafka that a `read_committed` consumer sees every row once, despite any relay failure. The broker
/// also rejects topic settings, as managed clusters do.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("full")
class ExactlyOnceIT {
    @TempDir
    private static Path directory;

    private static ApacheKafka kafka;
    private static OutboxDatabase database;

    private final String topic = "orders_events_" + UUID.randomUUID();
    private final Path position = directory.resolve("relay/orders.position");
    private BareRelay relay;

    @BeforeAll
    static void startInfrastructure() throws Exception {
        database = OutboxDatabase.start();
        database.publish();
        var classes = ManagedClusterPolicy.class.getProtectionDomain().getCodeSource();
        kafka = ApacheKafka.start(ApacheKafkaSettings.in(directory.resolve("kafka"))
                .withPlugins(Path.of(classes.getLocation().toURI()))
                .withProperty("transaction.state.log.num.partitions", "1")
                .withProperty(
                        ManagedClusterPolicy.STRICT_FILE,
                        directory.resolve("strict").toString())
                .withProperty("create.topic.policy.class.name", ManagedClusterPolicy.class.getName()));
    }

    @AfterAll
    static void stopInfrastructure() {
        kafka.close();
        database.close();
    }

    @AfterEach
    void stopRelay() {
        if (relay != null) {
            relay.close();
        }
    }

    @Test
    @Order(1) // before the offset topic exists
    void exactlyOnceIsRefusedWhereTheClusterCannotGiveIt() throws Exception {
        var strict = Files.createFile(directory.resolve("strict"));
        try {
            launch(kafka.bootstrapServers(), DeliveryGuarantee.EXACTLY_ONCE);

            await().untilAsserted(() -> assertThat(status().lastError())
                    .contains("highwater.relay.delivery", "refuses the compacted topic"));
        } finally {
            relay.close();
            Files.delete(strict);
        }
    }

    @Test
    void everyRowIsThereOnceHoweverOftenTheRelayIsCutOff() throws Exception {
        createTopic(kafka.bootstrapServers());
        start(kafka.bootstrapServers());
        assertThat(status().delivery()).isEqualTo(DeliveryGuarantee.EXACTLY_ONCE);
        insert(0, 9);
        try (var connection = database.connect()) {
            connection.setAutoCommit(false);
            OutboxDatabase.insert(connection, topic, "alice", "x".repeat(1_500_000));
            OutboxDatabase.insert(connection, topic, "alice", "{\"n\":9}");
            connection.commit();
        }
        read(kafka.bootstrapServers(), 10);
        assertThat(status().quarantined()).isEqualTo(1);
        var early = Files.copy(position, directory.resolve("early"), StandardCopyOption.REPLACE_EXISTING);
        var over = new AtomicBoolean();
        var written = CompletableFuture.supplyAsync(() -> insertUntil(over, 10));

        for (var turn = 0; turn < 2; turn++) {
            anotherRelayBegins();
            theDatabaseHangsUp();
        }
        relay.close();
        // Simulate a crash: the offset file lags, because it is written after the transactions.
        Files.copy(early, position, StandardCopyOption.REPLACE_EXISTING);
        start(kafka.bootstrapServers());
        over.set(true);
        var rows = written.join();

        assertThat(read(kafka.bootstrapServers(), rows)).containsExactlyElementsOf(payloads(0, rows));
        assertThat(status().heals()).isZero();
    }

    @Test
    void aMoveToAnotherClusterRepeatsNothing() throws Exception {
        createTopic(TestBroker.bootstrapServers());
        createTopic(kafka.bootstrapServers());
        launch(TestBroker.bootstrapServers(), DeliveryGuarantee.AT_LEAST_ONCE);
        awaitStreaming();
        assertThat(status().delivery()).isEqualTo(DeliveryGuarantee.AT_LEAST_ONCE);
        insert(0, 10);
        read(TestBroker.bootstrapServers(), 10);
        relay.close();
        insert(10, 20);

        start(kafka.bootstrapServers());

        assertThat(read(kafka.bootstrapServers(), 10)).containsExactlyElementsOf(payloads(10, 20));
    }

    /// Fences the relay in the middle of a transaction, since rows are inserted continuously.
    private void anotherRelayBegins() throws ExecutionException, InterruptedException {
        var failures = status().restarts();
        try (var admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()))) {
            admin.fenceProducers(List.of("outbox-relay-orders")).all().get();
        }
        await().until(() -> status().restarts() > failures);
        awaitStreaming();
    }

    private void theDatabaseHangsUp() {
        // The slot becomes active shortly after the engine starts streaming.
        await().until(() -> database.count(
                        "SELECT count(pg_terminate_backend(active_pid))" + " FROM pg_replication_slots WHERE active")
                == 1);
        awaitStreaming();
    }

    private void start(String bootstrapServers) {
        launch(bootstrapServers, DeliveryGuarantee.AUTO);
        awaitStreaming();
    }

    private void launch(String bootstrapServers, DeliveryGuarantee delivery) {
        relay = BareRelay.start(
                database, bootstrapServers, position.getParent(), Map.of("relay.delivery", delivery.name()));
    }

    private void awaitStreaming() {
        await().until(() -> status().isStreaming());
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60));
    }

    private SourceStatus status() {
        return relay.status();
    }

    private void insert(int from, int to) throws SQLException {
        try (var connection = database.connect()) {
            for (var n = from; n < to; n++) {
                OutboxDatabase.insert(connection, topic, "alice", "{\"n\":%s}".formatted(n));
            }
        }
    }

    /// Inserts rows in transactions of one to seven, and returns the next row number.
    private int insertUntil(AtomicBoolean over, int from) {
        var next = from;
        while (!over.get()) {
            try (var connection = database.connect()) {
                connection.setAutoCommit(false);
                for (var end = next + 1 + next % 7; next < end; next++) {
                    OutboxDatabase.insert(connection, topic, "alice", "{\"n\":%s}".formatted(next));
                }
                connection.commit();
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }
        return next;
    }

    /// Waits for `count` records, then returns all payloads in the topic.
    private List<String> read(String bootstrapServers, int count) {
        try (var reader = new TopicReader(bootstrapServers, topic)) {
            await().until(() -> {
                reader.poll();
                return reader.payloads().size() >= count;
            });
            reader.poll();
            return reader.payloads();
        }
    }

    private static List<String> payloads(int from, int to) {
        return IntStream.range(from, to).mapToObj("{\"n\":%s}"::formatted).toList();
    }

    private void createTopic(String bootstrapServers) throws ExecutionException, InterruptedException {
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            admin.createTopics(List.of(new NewTopic(topic, Optional.of(1), Optional.empty())))
                    .all()
                    .get();
        }
    }
}
