package io.highwater.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.server.Broker;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.relay.source.BlockedComponent;
import io.highwater.relay.source.DeliveryGuarantee;
import io.highwater.relay.source.SourceStatus;
import io.highwater.relay.supervision.Relays;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchService;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;

/// Tests the relay with a real PostgreSQL and broker, including outages of each of the three. The broker does not
/// auto-create topics.
class RelayIT {
    private static final ConfigResource QUARANTINE = new ConfigResource(ConfigResource.Type.TOPIC, "outbox_quarantine");

    @TempDir
    private static Path directory;

    private static OutboxDatabase database;
    private static Broker broker;
    private static Admin admin;
    private static Issuer issuer;
    private static ConfigurableApplicationContext relay;

    private final String topic = "orders_events_" + UUID.randomUUID();
    private TopicReader reader;

    @BeforeAll
    static void startInfrastructure() throws Exception {
        issuer = Issuer.of("erik", directory);
        database = OutboxDatabase.start();
        database.publish();
        broker = Broker.start(BrokerConfig.of(Map.of(
                "listeners", "PLAINTEXT://localhost:0",
                "log.dirs", directory.resolve("broker").toString(),
                "auto.create.topics.enable", "false",
                "highwater.http.port", "-1")));
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    }

    @AfterAll
    static void stopInfrastructure() {
        stopRelay();
        admin.close();
        broker.close();
        database.close();
    }

    @BeforeEach
    void createTopic() throws ExecutionException, InterruptedException {
        createTopic(topic);
        reader = new TopicReader(broker.bootstrapServers(), topic);
    }

    @AfterEach
    void closeReader() {
        reader.close();
    }

    @Test
    void rowsArriveInTheOrderOfTheirCommitsWithEveryByte() throws SQLException {
        startRelay();
        awaitStreaming();
        var payloads = new ArrayList<String>();

        try (var first = database.connect();
                var second = database.connect()) {
            first.setAutoCommit(false);
            second.setAutoCommit(false);
            OutboxDatabase.insert(first, topic, "alice", "{\"b\": 1,  \"a\":\"ü😀\\u0000\"}");
            OutboxDatabase.insert(second, topic, "alice", "{\"n\":2}");
            second.commit();
            first.commit();
        }
        payloads.add("{\"n\":2}");
        payloads.add("{\"b\": 1,  \"a\":\"ü😀\\u0000\"}");

        var records = reader.readUntil(payloads);
        assertThat(reader.payloads()).containsExactlyElementsOf(payloads);
        assertThat(records.getFirst().key()).isEqualTo("alice".getBytes(UTF_8));
        var headers = TopicReader.headers(records.getFirst());
        assertThat(headers.keySet())
                .containsExactly(
                        "ce_specversion",
                        "ce_id",
                        "ce_type",
                        "ce_source",
                        "ce_subject",
                        "ce_time",
                        "content-type",
                        "ce_correlationid",
                        "traceparent");
        assertThat(headers)
                .containsEntry("ce_type", "OrderPlaced.v1")
                .containsEntry("traceparent", "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01");
    }

    @Test
    @Tag("full")
    void aRelayThatWasDownLosesNothing() throws SQLException {
        startRelay();
        awaitStreaming();
        insert(0, 50);
        reader.readUntil(payloads(0, 50));

        stopRelay();
        insert(50, 100);
        startRelay();

        reader.readUntil(payloads(0, 100));
        assertThat(reader.distinctPayloads()).containsExactlyElementsOf(payloads(0, 100));
    }

    @Test
    @Tag("full")
    void aRelayThatIsStoppedInTheMiddleSendsNothingTwice() throws SQLException, InterruptedException {
        startRelay();
        awaitStreaming();
        var orders = Thread.startVirtualThread(() -> {
            try (var connection = database.connect()) {
                for (var payload : payloads(0, 3000)) {
                    OutboxDatabase.insert(connection, topic, "alice", payload);
                }
            } catch (SQLException e) {
                throw new AssertionError(e);
            }
        });
        reader.readUntil(payloads(0, 200));

        stopRelay();
        startRelay();
        orders.join();

        reader.readUntil(payloads(0, 3000));
        assertThat(reader.payloads()).containsExactlyElementsOf(payloads(0, 3000));
    }

    @Test
    @Tag("full")
    void aDatabaseThatRestartsIsFoundAgain() throws SQLException {
        startRelay();
        awaitStreaming();
        insert(0, 10);
        reader.readUntil(payloads(0, 10));

        var restarts = status().restarts();
        database.stop();
        await().until(() -> status().link() == BlockedComponent.DATABASE);
        database.startAgain();
        insert(10, 20);

        reader.readUntil(payloads(0, 20));
        assertThat(reader.distinctPayloads()).containsExactlyElementsOf(payloads(0, 20));
        assertThat(status().restarts()).isGreaterThan(restarts);
        assertThat(status().lastError()).isNotNull();
    }

    @Tag("full")
    @Test
    void aRowThatCannotBeSentIsPutAsideAndTheNextOnesGoOn() throws SQLException {
        startRelay();
        awaitStreaming();
        var marker = UUID.randomUUID().toString();
        var quarantined = status().quarantined();

        database.insert("not a topic", "alice", "{\"bad topic\":\"" + marker + "\"}");
        database.insert(topic, "", "{\"empty key\":\"" + marker + "\"}");
        database.insert(topic, "alice", "x".repeat(1_500_000));
        database.insert("missing_" + marker, "alice", "{\"missing topic\":\"" + marker + "\"}");
        database.insert(topic, "alice", "{\"n\":0}");

        reader.readUntil(payloads(0, 1));
        try (var quarantine = new TopicReader(broker.bootstrapServers(), "outbox_quarantine")) {
            var records = quarantine.readUntil(List.of(
                    "{\"bad topic\":\"" + marker + "\"}",
                    "{\"empty key\":\"" + marker + "\"}",
                    "{\"missing topic\":\"" + marker + "\"}"));
            assertThat(records.stream()
                            .map(record -> TopicReader.headers(record).get("hw_reason")))
                    .contains("INVALID_TOPIC", "MALFORMED_ROW", "TOO_LARGE", "UNKNOWN_TOPIC");
        }
        assertThat(status().quarantined()).isEqualTo(quarantined + 4);
        assertThat(status().state()).isEqualTo("STREAMING");
    }

    @Test
    @Tag("full")
    void aQuarantinedRowWaitsUntilItIsRedrivenOrDiscarded() throws Exception {
        startRelay();
        awaitStreaming();
        var late = topic + "_late";
        var wide = "\"" + "ü".repeat(440_000) + "\"";
        admin.createTopics(List.of(new NewTopic(late, 1, (short) 1).configs(Map.of("max.message.bytes", "100000"))))
                .all()
                .get();
        database.insert(late, "alice", wide);
        database.insert(late, "", "{}");
        await().until(() -> quarantined(late).size() == 2);
        var rows = quarantined(late);
        var redrive = "{\"action\": \"redrive\", \"reason\": \"topic created\", \"operator\": \"olga\"}";
        var first = "/quarantine/" + rows.getFirst().get("id").asString();
        var second = "/quarantine/" + rows.getLast().get("id").asString();
        assertThat(rows.getFirst().get("reason").asString()).startsWith("TOO_LARGE");
        assertThat(rows.getFirst().get("payload").asString()).hasSizeLessThan(300);
        assertThat(actuator().get("/health").at("/components/quarantine/status").asString())
                .isEqualTo("WAITING");
        assertThat(actuator().post(first, redrive).body()).contains("409", "still refuses");
        var raise = new AlterConfigOp(new ConfigEntry("max.message.bytes", "1000000"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, late), List.of(raise)))
                .all()
                .get();
        assertThat(actuator().post(first, redrive).statusCode()).isEqualTo(200);
        assertThat(actuator().post(second, redrive).body()).contains("409", "message_key is missing");
        assertThat(actuator()
                        .post(second, redrive.replace("redrive", "discard"))
                        .statusCode())
                .isEqualTo(200);
        assertThat(retentionOfTheQuarantine()).isEqualTo("-1");
        stopRelay();
        letTheQuarantineExpire();
        startRelay();

        assertThat(quarantined(late)).isEmpty();
        await().until(RelayIT::retentionOfTheQuarantine, "-1"::equals);
        assertThat(actuator().post(first, redrive).statusCode()).isEqualTo(409);
        assertThat(actuator().post("/quarantine/none", redrive).statusCode()).isEqualTo(404);
        try (var redriven = new TopicReader(broker.bootstrapServers(), late);
                var decisions = new TopicReader(broker.bootstrapServers(), "outbox_quarantine_decisions")) {
            assertThat(redriven.readUntil(List.of(wide)))
                    .singleElement()
                    .satisfies(record -> assertThat(first)
                            .endsWith(TopicReader.headers(record).get("ce_id")));
            await().untilAsserted(() -> {
                decisions.poll();
                assertThat(decisions.payloads()).hasSize(2).allMatch(json -> json.contains("\"operator\":\"erik\""));
            });
        }
    }

    /// Removes the retention override, as on a topic created by a relay that did not set it.
    private static void letTheQuarantineExpire() throws ExecutionException, InterruptedException {
        var reset = new AlterConfigOp(new ConfigEntry("retention.ms", ""), AlterConfigOp.OpType.DELETE);
        admin.incrementalAlterConfigs(Map.of(QUARANTINE, List.of(reset))).all().get();
    }

    private static String retentionOfTheQuarantine() throws ExecutionException, InterruptedException {
        var settings = admin.describeConfigs(List.of(QUARANTINE)).values().get(QUARANTINE);
        return settings.get().get("retention.ms").value();
    }

    private List<JsonNode> quarantined(String ofTopic) throws IOException, InterruptedException {
        return actuator()
                .get("/quarantine")
                .get("rows")
                .valueStream()
                .filter(row -> row.get("topic").asString().equals(ofTopic))
                .toList();
    }

    private static Actuator actuator() {
        return new Actuator(relay, Map.of("Authorization", "Bearer " + issuer.token()));
    }

    @Test
    @Tag("full")
    void aLostSlotThatCannotBeDroppedIsNamedAndHealedOnceItCan() throws SQLException {
        startRelay();
        awaitStreaming();
        insert(0, 5);
        reader.readUntil(payloads(0, 5));
        relays().act("orders", Relays.Action.PAUSE);
        await().until(() -> status().state().equals("HALTED"));
        database.loseSlot("outbox_orders");
        database.execute("ALTER ROLE relay NOREPLICATION");

        relays().act("orders", Relays.Action.RESUME);

        await().until(() -> status().state().equals("WAITING"));
        assertThat(status().detail()).startsWith("slot outbox_orders is lost and cannot be dropped: ERROR: permission");
        database.execute("ALTER ROLE relay REPLICATION");
        insert(5, 10);
        reader.readUntil(payloads(0, 10));
        assertThat(reader.payloads()).containsExactlyElementsOf(payloads(0, 10));
    }

    @Test
    @Tag("full")
    void anIdleSourceLetsTheLogGo() throws SQLException {
        startRelay();
        awaitStreaming();

        database.execute("CREATE TABLE noise AS SELECT g, repeat('x', 1000) FROM generate_series(1, 20000) g");
        database.execute("DROP TABLE noise");

        await().untilAsserted(() -> assertThat(status().lagBytes()).isNotNull().isLessThan(1_000_000L));
    }

    /// Each write costs an fsync.
    @Test
    @Tag("full")
    void thePositionIsWrittenTwiceASecondAtMost() throws SQLException, IOException {
        startRelay();
        awaitStreaming();
        try (var folder = FileSystems.getDefault().newWatchService()) {
            directory.resolve("relay").register(folder, StandardWatchEventKinds.ENTRY_CREATE);
            var begin = System.nanoTime();

            insert(0, 100);
            reader.readUntil(payloads(0, 100));

            var seconds = Duration.ofNanos(System.nanoTime() - begin).toSeconds();
            assertThat(writes(folder)).isLessThanOrEqualTo(2 * seconds + 3);
        }
    }

    private static long writes(WatchService folder) {
        var key = folder.poll();
        return key == null
                ? 0
                : key.pollEvents().stream()
                        .filter(event -> Path.of("orders.position").equals(event.context()))
                        .mapToLong(WatchEvent::count)
                        .sum();
    }

    /// PostgreSQL copies slots with `failover` to its standby servers.
    @Test
    @Tag("full")
    void theSlotOutlivesAFailOverAlsoIfItWasMadeWithoutThat() throws SQLException {
        var survivors = "SELECT count(*) FROM pg_replication_slots WHERE slot_name = 'outbox_orders' AND failover";
        startRelay();
        awaitStreaming();
        assertThat(database.count(survivors)).isEqualTo(1);
        stopRelay();
        database.execute("SELECT pg_drop_replication_slot('outbox_orders')");
        database.execute("SELECT pg_create_logical_replication_slot('outbox_orders', 'pgoutput')");

        startRelay();
        awaitStreaming();

        assertThat(database.count(survivors)).isEqualTo(1);
    }

    /// A connection per query would cost both sides more than all rows of a quiet day.
    @Test
    @Tag("full")
    void anIdleSourceOpensNoConnections() throws SQLException {
        startRelay();
        awaitStreaming();
        await().until(() -> status().lagBytes() != null);
        var sessions = "SELECT sessions FROM pg_stat_database WHERE datname = 'postgres'";
        try (var connection = database.connect()) {
            var before = OutboxDatabase.count(connection, sessions);

            await().during(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertThat(OutboxDatabase.count(connection, sessions))
                            .isLessThanOrEqualTo(before + 1));
        }
    }

    @Test
    @Tag("full")
    void aPausedSourceKeepsItsRowsForLater() throws SQLException {
        startRelay();
        awaitStreaming();
        var restarts = status().restarts();
        var heals = status().heals();

        relays().act("orders", Relays.Action.PAUSE);
        await().until(() -> status().state().equals("HALTED"));
        assertThat(status().link()).isEqualTo(BlockedComponent.SOURCE);
        assertThat(status().detail()).contains("paused");
        insert(0, 5);
        relays().act("orders", Relays.Action.RESUME);

        reader.readUntil(payloads(0, 5));
        assertThat(status().restarts()).isEqualTo(restarts);
        assertThat(status().heals()).isEqualTo(heals);
    }

    @Test
    void theBundledBrokerGetsEachRowExactlyOnce() {
        startRelay();
        awaitStreaming();

        assertThat(status().delivery()).isEqualTo(DeliveryGuarantee.EXACTLY_ONCE);
    }

    @Test
    @Tag("full")
    void aResnapshotSendsTheKeptRowsOnceMore() throws SQLException {
        startRelay();
        awaitStreaming();
        insert(0, 3);
        reader.readUntil(payloads(0, 3));

        relays().act("orders", Relays.Action.RESNAPSHOT);

        await().untilAsserted(() -> {
            reader.poll();
            assertThat(reader.payloads())
                    .containsExactly("{\"n\":0}", "{\"n\":1}", "{\"n\":2}", "{\"n\":0}", "{\"n\":1}", "{\"n\":2}");
        });
    }

    /// Starts the relay unless it is running.
    private static void startRelay() {
        if (relay == null || !relay.isActive()) {
            launchRelay();
        }
    }

    private static void stopRelay() {
        if (relay != null) {
            relay.close();
        }
    }

    private static void launchRelay() {
        relay = SpringApplication.run(
                OutboxRelayApplication.class,
                "--server.port=0",
                issuer.setting(),
                "--highwater.relay.bootstrap-servers=" + broker.bootstrapServers(),
                "--highwater.relay.data-directory=" + directory.resolve("relay"),
                "--highwater.relay.host=" + database.host(),
                "--highwater.relay.port=" + database.port(),
                "--highwater.relay.sources.orders.database=postgres",
                "--highwater.catalog.relay-sources=false",
                "--highwater.relay.heartbeat-interval=500ms",
                "--highwater.relay.lag-interval=500ms");
    }

    private void awaitStreaming() {
        await().until(() -> status().isStreaming());
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60));
    }

    private Relays relays() {
        return relay.getBean(Relays.class);
    }

    private SourceStatus status() {
        return relays().status("orders").orElseThrow();
    }

    private void insert(int from, int to) throws SQLException {
        for (var payload : payloads(from, to)) {
            database.insert(topic, "alice", payload);
        }
    }

    private static List<String> payloads(int from, int to) {
        return IntStream.range(from, to).mapToObj("{\"n\":%s}"::formatted).toList();
    }

    private static void createTopic(String name) throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(name, Optional.of(1), Optional.empty())))
                .all()
                .get();
    }
}
