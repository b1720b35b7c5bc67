package io.highwater.outbox.internal.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.TestApplication;
import io.highwater.outbox.housekeeping.CleanupJob;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.testing.TestDatabase;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

@SpringBootTest(classes = TestApplication.class)
@Tag("full")
class OutboxDaysIT {
    static {
        TestDatabase.useForServices();
    }

    private static final LocalDate TODAY = LocalDate.now(ZoneOffset.UTC);
    private static final LocalDate LONG_AGO = LocalDate.of(2020, 1, 1);

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private TransactionTemplate transactions;

    @Autowired
    private Outbox outbox;

    private OutboxDays days;

    @BeforeEach
    void createSlot() throws SQLException {
        days = new OutboxDays(jdbc, Tables.DEFAULT, transactions, "");
        asRelay("SELECT pg_create_logical_replication_slot('housekeeping', 'pgoutput')");
    }

    @AfterEach
    void cleanUp() throws SQLException {
        if (slots() > 0) {
            asRelay("SELECT pg_drop_replication_slot('housekeeping')");
        }
        jdbc.sql("TRUNCATE outbox_expired_day").update();
        for (var day = 1; day <= 5; day++) {
            jdbc.sql("DROP TABLE IF EXISTS outbox_event_2020010" + day).update();
        }
    }

    @Test
    void daysAreCreatedAheadOnce() {
        days.createAhead(LONG_AGO);
        days.createAhead(LONG_AGO);

        assertThat(exists("outbox_event_20200101")).isTrue();
        assertThat(exists("outbox_event_20200104")).isTrue();
    }

    @Test
    void rowsWrittenWhileNoDayWasThereMoveToTheirDays() {
        jdbc.sql("""
            INSERT INTO outbox_event (id, topic, message_key, type, source, subject, payload, created_at)
            SELECT gen_random_uuid(), 'order_commands', 'key', 'ConfirmOrder.v1', '/test', 'key', '{}', at
            FROM unnest(ARRAY['2020-01-01 12:00Z', '2020-01-04 23:59:59.999Z']::timestamptz[]) at\
            """).update();
        assertThat(count("outbox_event_default")).isEqualTo(2);

        days.createAhead(LONG_AGO.plusDays(1));

        assertThat(count("outbox_event_default")).isZero();
        assertThat(count("outbox_event_20200101")).isEqualTo(1);
        assertThat(count("outbox_event_20200104")).isEqualTo(1);
        assertThat(count("outbox_event_20200102")).isZero();
    }

    /// A statement that waits for the whole table blocks all later ones, and those place orders.
    @Test
    void creatingADayGivesWayToALongReader() throws SQLException {
        try (var reader = DriverManager.getConnection(TestDatabase.jdbcUrl("sagas"), "relay", "relay");
                var statement = reader.createStatement()) {
            reader.setAutoCommit(false);
            statement.execute("SELECT count(*) FROM outbox_event");

            var hurried = new OutboxDays(jdbc, Tables.DEFAULT, transactions, "", Duration.ofMillis(100));
            assertTimeoutPreemptively(Duration.ofSeconds(25), () -> hurried.createAhead(LONG_AGO));

            assertThat(exists("outbox_event_20200101")).isFalse();
        }
    }

    @Test
    void theCurrentDayTakesTheRows() {
        days.createAhead(TODAY);

        transactions.execute(
                _ -> outbox.append("order_commands", "key", new ConfirmOrder(UUID.randomUUID(), UUID.randomUUID())));

        var today = "outbox_event_" + TODAY.toString().replace("-", "");
        assertThat(count(today)).isPositive();
        assertThat(count("outbox_event_default")).isZero();
    }

    @Test
    void aDayStaysUntilTheRelayIsPastIt() throws SQLException {
        days.createAhead(LONG_AGO);
        writeSomething();
        try (var relay = DriverManager.getConnection(TestDatabase.jdbcUrl("sagas"), "relay", "relay");
                var statement = relay.createStatement()) {
            statement.execute("SELECT pg_advisory_lock_shared(x'73656e74'::int, 'outbox_event'::regclass::int)");

            assertThat(days.dropBefore(TODAY)).isEmpty();
            assertThat(exists("outbox_event_20200101")).isTrue();

            asRelay("SELECT pg_replication_slot_advance('housekeeping', pg_current_wal_lsn())");

            assertThat(days.dropBefore(TODAY)).contains("outbox_event_20200101", "outbox_event_20200104");
            statement.execute("SELECT pg_advisory_unlock_all()");
        }
        assertThat(exists("outbox_event_20200101")).isFalse();
        assertThat(exists("outbox_event_" + TODAY.toString().replace("-", ""))).isTrue();
    }

    /// The slot may be another program's, or the relay's new one after an interrupted backfill.
    @Test
    void aDayStaysWhenNoRelayVouchesForTheSlotThatIsPastIt() throws SQLException {
        days.createAhead(LONG_AGO);
        assertThat(days.dropBefore(TODAY)).isEmpty();
        writeSomething();
        asRelay("SELECT pg_replication_slot_advance('housekeeping', pg_current_wal_lsn())");

        assertThat(days.dropBefore(TODAY)).isEmpty();
        assertThat(exists("outbox_event_20200101")).isTrue();
    }

    @Test
    void aDayGoesOnceKafkaConnectStreamsBehindIt() throws SQLException {
        var withConnect = new OutboxDays(jdbc, Tables.DEFAULT, transactions, "housekeeping");
        days.createAhead(LONG_AGO);
        assertThat(withConnect.dropBefore(TODAY)).isEmpty();
        writeSomething();
        asRelay("SELECT pg_replication_slot_advance('housekeeping', pg_current_wal_lsn())");
        assertThat(withConnect.dropBefore(TODAY)).as("during its snapshot").isEmpty();

        var url = TestDatabase.jdbcUrl("sagas")
                + "?replication=database&preferQueryMode=simple&assumeMinServerVersion=10";
        try (var connect = DriverManager.getConnection(url, "relay", "relay");
                var _ = connect.unwrap(PGConnection.class)
                        .getReplicationAPI()
                        .replicationStream()
                        .logical()
                        .withSlotName("housekeeping")
                        .withSlotOption("proto_version", 1)
                        .withSlotOption("publication_names", "outbox")
                        .start()) {
            assertThat(withConnect.dropBefore(TODAY)).contains("outbox_event_20200101");
        }
    }

    @Test
    void aDayStaysWhenNoRelayWasEverThere() throws SQLException {
        days.createAhead(LONG_AGO);
        asRelay("SELECT pg_drop_replication_slot('housekeeping')");

        assertThat(days.dropBefore(TODAY)).isEmpty();
        assertThat(exists("outbox_event_20200101")).isTrue();
    }

    @Test
    void aCleanupThatFailsDoesNotStopTheNext() {
        var longAgo = Clock.fixed(LONG_AGO.atStartOfDay().toInstant(ZoneOffset.UTC), ZoneOffset.UTC);
        var broken = new Expiry(
                "rows",
                Duration.ofDays(1),
                longAgo,
                (_, _) -> jdbc.sql("DELETE FROM nothing").update());

        new CleanupJob(List.of(broken, new OutboxUpkeep(days, Duration.ofDays(3), longAgo))).run();

        assertThat(exists("outbox_event_20200104")).isTrue();
    }

    @Test
    void aNegativeRetentionExpiresNoDay() {
        var longAgo = Clock.fixed(Instant.parse("2020-01-01T12:00:00Z"), ZoneOffset.UTC);

        new OutboxUpkeep(days, Duration.ofDays(-1), longAgo).run();

        assertThat(exists("outbox_event_20200101")).isTrue();
        assertThat(jdbc.sql("SELECT table_name FROM outbox_expired_day")
                        .query(String.class)
                        .list())
                .doesNotContain("outbox_event_20200101");
    }

    private void writeSomething() {
        jdbc.sql("CREATE TABLE something (id integer)").update();
        jdbc.sql("DROP TABLE something").update();
    }

    private boolean exists(String table) {
        return jdbc.sql("SELECT to_regclass(:table) IS NOT NULL")
                .param("table", table)
                .query(Boolean.class)
                .single();
    }

    private long count(String table) {
        return jdbc.sql("SELECT count(*) FROM " + table).query(Long.class).single();
    }

    private long slots() {
        return jdbc.sql("SELECT count(*) FROM pg_replication_slots WHERE slot_name = 'housekeeping'")
                .query(Long.class)
                .single();
    }

    private static void asRelay(String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(TestDatabase.jdbcUrl("sagas"), "relay", "relay");
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @MessageType("ConfirmLateOrder.v1")
    record ConfirmOrder(UUID sagaId, UUID orderId) {}
}
