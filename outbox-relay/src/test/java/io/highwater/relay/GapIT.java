package io.highwater.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.relay.source.BlockedComponent;
import io.highwater.relay.source.SourceStatus;
import io.highwater.relay.supervision.Relays;
import io.highwater.testing.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Verifies that after any gap in the stream each row arrives once and in order, and that the status explains the
/// delay. Every test starts with five sent rows. `-Pfull,long` adds more kinds of gap.
@Tag("full")
class GapIT {
    private static final String PUBLISH = "CREATE PUBLICATION outbox FOR TABLE outbox_event"
            + " WITH (publish = 'insert', publish_via_partition_root = true)";

    @TempDir
    private static Path directory;

    private static OutboxDatabase database;
    private static BareRelay relay;

    private final String topic = "gaps_" + UUID.randomUUID();
    private int rows;

    @BeforeAll
    static void start() throws SQLException {
        database = OutboxDatabase.start();
        database.publish();
        startRelay();
    }

    @AfterAll
    static void stop() {
        relay.close();
        database.close();
    }

    @BeforeEach
    void sendFiveRows() throws Exception {
        createTopic(topic);
        insertFive();
        assertAllArriveOnce();
    }

    @Test
    void rowsThatWereWrittenWithoutAPublicationArrive() throws SQLException {
        aBrokenOutboxIsNamedUntilItIsMended("DROP PUBLICATION outbox", "publication outbox does not exist", "SELECT");
    }

    @EnabledIfSystemProperty(named = "gaps.all", matches = "true")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        ALTER PUBLICATION outbox DROP TABLE outbox_event | ALTER PUBLICATION outbox ADD TABLE outbox_event
        ALTER PUBLICATION outbox SET (publish = 'update') | ALTER PUBLICATION outbox SET (publish = 'insert')
        """)
    void aChangeThatIsUndoneBetweenTwoLooksLeavesNoGap(String change, String undo) throws SQLException {
        database.execute("BEGIN; %s; %s; %s; COMMIT".formatted(change, fiveRows(), undo));
        insertFive();

        assertAllArriveOnce();
    }

    @EnabledIfSystemProperty(named = "gaps.all", matches = "true")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        ALTER PUBLICATION outbox SET TABLE outbox_event WHERE (topic = '') | row filter | SELECT
        ALTER TABLE outbox_event_default SET UNLOGGED | unlogged | ALTER TABLE outbox_event_default SET LOGGED
        """)
    void aBrokenOutboxIsNamedUntilItIsMended(String change, String named, String mend) throws SQLException {
        database.execute(change);
        insertFive();
        awaitWaitingFor(BlockedComponent.OUTBOX, named);

        database.execute(mend + "; DROP PUBLICATION IF EXISTS outbox; " + PUBLISH);
        insertFive();

        assertAllArriveOnce();
    }

    @Test
    void anotherRelayWithoutThePositionFileHealsWhatHappenedWhileNoneRan() throws SQLException, IOException {
        relay.close();
        insertFive();
        database.execute("DROP PUBLICATION outbox; %s; %s".formatted(fiveRows(), PUBLISH));
        insertFive();
        Files.delete(directory.resolve("orders.position"));

        startRelay();

        assertAllArriveOnce();
        assertThat(status().heals()).isOne();
    }

    @Test
    void rowsOfADroppedSlotComeFromTheTableOnceTheRelayMayReadIt() throws SQLException {
        assertHealsAfter("SELECT pg_drop_replication_slot('outbox_orders')");
    }

    @EnabledIfSystemProperty(named = "gaps.all", matches = "true")
    @Test
    void rowsThatTheSlotHasSkippedComeFromTheTableOnceTheRelayMayReadIt() throws SQLException {
        assertHealsAfter("SELECT pg_replication_slot_advance('outbox_orders', pg_current_wal_lsn())");
    }

    private void assertHealsAfter(String loss) throws SQLException {
        pause();
        insertFive();
        database.execute(loss);
        database.execute("REVOKE SELECT ON outbox_event FROM relay");
        relay.act(Relays.Action.RESUME);
        awaitWaitingFor(BlockedComponent.OUTBOX, "GRANT SELECT");

        database.execute("GRANT SELECT ON outbox_event TO relay");

        assertAllArriveOnce();
    }

    @EnabledIfSystemProperty(named = "gaps.all", matches = "true")
    @Test
    void theLastRowsOfAReplacedTableComeFromTheSlot() throws SQLException {
        pause();
        insertFive();
        database.execute("DROP TABLE outbox_event");
        database.createTable();
        insertFive();
        database.execute("ALTER PUBLICATION outbox ADD TABLE outbox_event");

        relay.act(Relays.Action.RESUME);

        assertAllArriveOnce();
    }

    /// The open transaction's id precedes those of the sent rows, so the backfill reads them and must skip them.
    @Test
    void anOpenTransactionThatHoldsUpAHealIsNamedAndItsRowsAreSent() throws SQLException {
        try (var open = database.connect()) {
            open.setAutoCommit(false);
            OutboxDatabase.count(open, "SELECT txid_current()");
            var pid = OutboxDatabase.count(open, "SELECT pg_backend_pid()");
            insertFive();
            assertAllArriveOnce();
            database.execute("ALTER PUBLICATION outbox SET (publish = 'insert')");
            awaitWaitingFor(BlockedComponent.DATABASE, "open transaction of pid %s, user postgres".formatted(pid));

            OutboxDatabase.insert(open, topic, "alice", payload(rows++));
            open.commit();
        }

        assertAllArriveOnce();
    }

    @Test
    void aMissingTopicIsNamed() throws Exception {
        database.insert(topic + "_late", "alice", "{}");
        insertFive();
        awaitWaitingFor(BlockedComponent.TOPIC, topic + "_late");
        assertThat(status().missingTopic()).isEqualTo(topic + "_late");

        createTopic(topic + "_late");

        assertAllArriveOnce();
    }

    @Test
    void housekeepingIsNoGap() throws SQLException {
        var heals = status().heals();

        database.execute("""
            CREATE TABLE outbox_event_19990101 (LIKE outbox_event);
            ALTER TABLE outbox_event ATTACH PARTITION outbox_event_19990101
                FOR VALUES FROM ('1999-01-01') TO ('1999-01-02');
            DROP TABLE outbox_event_19990101;
            GRANT SELECT ON outbox_event TO relay;
            ANALYZE outbox_event\
            """);
        database.execute("VACUUM FREEZE pg_publication, pg_publication_rel, pg_type");
        insertFive();

        assertAllArriveOnce();
        assertThat(status().heals()).isEqualTo(heals);
    }

    /// A relay with a heap below 108 MB reads that much from the table, and streams as much again.
    @EnabledIfSystemProperty(named = "gaps.all", matches = "true")
    @Test
    void theWidestRowsNeedNoLargeHeap() throws Exception {
        pause();
        createTopic(topic + "_wide");
        database.execute("TRUNCATE outbox_event");
        database.execute(("INSERT INTO outbox_event (id, topic, message_key, type, source, payload) SELECT"
                        + " gen_random_uuid(), '%s_wide', 'k', 'T.v1', '/s', repeat('x', 900000) FROM generate_series(1, 120)")
                .formatted(topic));
        var log = directory.resolve("small.log");
        var small = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Xmx96m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-jar",
                        "target/outbox-relay.jar",
                        "--spring.main.web-application-type=none",
                        "--logging.level.io.highwater.relay.forwarding.RowLogger=debug",
                        "--highwater.relay.producer.compression.type=lz4",
                        "--highwater.relay.bootstrap-servers=" + TestBroker.bootstrapServers(),
                        "--highwater.relay.data-directory=" + directory.resolve("small"),
                        "--highwater.relay.sources.wide.url=" + database.url())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            awaitForwarded(small, log, 120);
            database.execute("INSERT INTO outbox_event (id, topic, message_key, type, source, payload)"
                    + " SELECT gen_random_uuid(), topic, message_key, type, source, payload FROM outbox_event");
            awaitForwarded(small, log, 240);
        } finally {
            small.destroyForcibly().waitFor();
            database.execute("TRUNCATE outbox_event");
            database.execute("SELECT pg_replication_slot_advance('outbox_orders', pg_current_wal_lsn())");
            relay.act(Relays.Action.RESUME);
        }
    }

    private static void awaitForwarded(Process relay, Path log, int count) {
        await().atMost(Duration.ofMinutes(3))
                .failFast("the relay has run out of memory", () -> !relay.isAlive())
                .until(() -> Files.readAllLines(log).stream()
                                .filter(line -> line.contains(" forwarded"))
                                .count()
                        >= count);
    }

    private static void startRelay() {
        var often = Map.of("relay.heartbeat-interval", "100ms", "relay.lag-interval", "100ms");
        relay = BareRelay.start(database, TestBroker.bootstrapServers(), directory, often);
    }

    private static void pause() {
        relay.act(Relays.Action.PAUSE);
        await().until(() -> status().state().equals("HALTED")
                && database.count("SELECT count(*) FROM pg_replication_slots WHERE active") == 0);
    }

    private static void awaitWaitingFor(BlockedComponent link, String text) {
        await().untilAsserted(() -> {
            var status = status();
            assertThat(status.link()).isEqualTo(link);
            assertThat(status.detail() == null ? status.waiting() : status.detail())
                    .contains(text);
            assertThat(relay.meters().get("highwater.relay.waiting").gauges())
                    .filteredOn(gauge -> gauge.value() == 1)
                    .singleElement()
                    .satisfies(gauge -> assertThat(gauge.getId().getTag("link")).isEqualToIgnoringCase(link.name()));
        });
    }

    /// Sends heartbeats until the relay reports that it has sent everything, then verifies that claim.
    private void assertAllArriveOnce() throws SQLException {
        var now = Instant.ofEpochMilli(database.count("SELECT ceil(extract(epoch FROM now()) * 1000)"));
        await().until(() -> {
            database.execute("SELECT pg_logical_emit_message(true, 'test', '')");
            return Optional.ofNullable(status().completeUpTo())
                    .filter(now::isBefore)
                    .isPresent();
        });
        var expected = IntStream.range(0, rows).mapToObj(GapIT::payload).toList();
        try (var reader = new TopicReader(TestBroker.bootstrapServers(), topic)) {
            reader.readUntil(expected);
            assertThat(reader.payloads()).containsExactlyElementsOf(expected);
        }
    }

    private void insertFive() throws SQLException {
        database.execute(fiveRows());
    }

    private String fiveRows() {
        var statements = IntStream.range(rows, rows + 5)
                .mapToObj(n -> ("INSERT INTO outbox_event (id, topic, message_key, type, source, payload)"
                                + " VALUES (gen_random_uuid(), '%s', 'alice', 'T.v1', '/s', '%s')")
                        .formatted(topic, payload(n)))
                .toList();
        rows += 5;
        return String.join(";", statements);
    }

    private static String payload(int n) {
        return "{\"n\":%s}".formatted(n);
    }

    private static SourceStatus status() {
        return relay.status();
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60));
    }

    private static void createTopic(String name) throws ExecutionException, InterruptedException {
        try (var admin = Admin.create(Map.of("bootstrap.servers", TestBroker.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic(name, Optional.of(1), Optional.empty())))
                    .all()
                    .get();
        }
    }
}
