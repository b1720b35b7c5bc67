package io.highwater.outbox.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.highwater.contracts.orders.ConfirmOrder;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.TestApplication;
import io.highwater.outbox.UuidV7;
import io.highwater.outbox.participant.OldSagaSteps;
import io.highwater.outbox.participant.SagaStepSettings;
import io.highwater.outbox.participant.SagaSteps;
import io.highwater.testing.TestDatabase;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.transaction.support.TransactionTemplate;

@SpringBootTest(
        classes = TestApplication.class,
        properties = {"highwater.bootstrap-servers=localhost:1", "highwater.database=sagas"})
@SuppressWarnings("deprecation")
class HousekeepingIT {
    static {
        TestDatabase.useForServices();
    }

    private static final LocalDate TODAY = LocalDate.now(ZoneOffset.UTC);
    private static final LocalDate LONG_AGO = LocalDate.of(2020, 1, 1);

    @Autowired
    private ApplicationContext context;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private TransactionTemplate transactions;

    @Autowired
    private Outbox outbox;

    private OutboxDays days;

    @BeforeEach
    void createSlot() throws SQLException {
        days = new OutboxDays(jdbc, transactions);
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
    void onlyAServiceThatCarriesOutStepsLooksForOldOnes() {
        assertThat(schedule()).doesNotContain(OldSagaSteps.class.getName() + ".run");

        context.getBean(SagaSteps.class);

        assertThat(schedule()).contains(OldSagaSteps.class.getName() + ".run");
    }

    private List<String> schedule() {
        return context.getBean(ScheduledTaskHolder.class).getScheduledTasks().stream()
                .map(ScheduledTask::toString)
                .toList();
    }

    @Test
    void stepsOfOldSagasAreForgotten() {
        jdbc.sql("INSERT INTO saga_step (saga_id, step) VALUES (:saga, 'reserve'), (:saga, 'release')")
                .param("saga", UuidV7.next(Clock.systemUTC()))
                .update();
        var settings = new SagaStepSettings(Duration.ofDays(365));

        var soon = Clock.offset(Clock.systemUTC(), Duration.ofDays(364));
        new OldSagaSteps(jdbc, settings, soon).run();
        assertThat(count("saga_step")).isEqualTo(2);
        var later = Clock.offset(Clock.systemUTC(), Duration.ofDays(366));
        new OldSagaSteps(jdbc, settings, later).run();
        assertThat(count("saga_step")).isZero();
    }

    @Test
    void deletingReadsNothingThatStays() {
        transactions.executeWithoutResult(transaction -> {
            jdbc.sql("""
                INSERT INTO saga_step (saga_id, step, done_at)
                SELECT uuidv7(age), 'reserve', now() + age
                FROM (SELECT CASE WHEN n <= 1500 THEN interval '-2 years' ELSE interval '-1 day' END AS age
                      FROM generate_series(1, 50000) n) rows\
                """).update();
            jdbc.sql("ANALYZE saga_step").update();
            jdbc.sql("SET LOCAL plan_cache_mode = force_generic_plan").update();
            var before = rowsRead("saga_step");

            new OldSagaSteps(jdbc, new SagaStepSettings(Duration.ofDays(365)), Clock.systemUTC()).run();

            assertThat(rowsRead("saga_step") - before).isLessThan(10_000);
            assertThat(count("saga_step")).isEqualTo(48_500);
            transaction.setRollbackOnly();
        });
    }

    private long rowsRead(String table) {
        return jdbc.sql("SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = :table")
                .param("table", table)
                .query(Long.class)
                .single();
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

            var hurried = new OutboxDays(jdbc, transactions, Duration.ofMillis(100));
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

        assertThat(days.dropBefore(TODAY)).isEmpty();
        assertThat(exists("outbox_event_20200101")).isTrue();

        asRelay("SELECT pg_replication_slot_advance('housekeeping', pg_current_wal_lsn())");
        assertThat(days.dropBefore(TODAY)).contains("outbox_event_20200101", "outbox_event_20200104");
        assertThat(exists("outbox_event_20200101")).isFalse();
        assertThat(exists("outbox_event_" + TODAY.toString().replace("-", ""))).isTrue();
    }

    @Test
    void aDayStaysWhenNoRelayWasEverThere() throws SQLException {
        days.createAhead(LONG_AGO);
        asRelay("SELECT pg_drop_replication_slot('housekeeping')");

        assertThat(days.dropBefore(TODAY)).isEmpty();
        assertThat(exists("outbox_event_20200101")).isTrue();
    }

    @Test
    void oldMessagesAreForgotten() {
        jdbc.sql("""
            INSERT INTO inbox_message (consumer, message_id, received_at)
            SELECT 'one', 'old-' || n, now() - interval '15 days' FROM generate_series(1, 2500) n\
            """).update();
        jdbc.sql("INSERT INTO inbox_message (consumer, message_id) VALUES ('one', 'new')")
                .update();
        var settings = new HousekeepingSettings(Duration.ofDays(3), Duration.ofDays(14));

        new Housekeeping(days, jdbc, settings, Clock.systemUTC()).run();

        assertThat(count("inbox_message")).isEqualTo(1);
        var later = Clock.offset(Clock.systemUTC(), Duration.ofDays(15));
        assertThat(new Housekeeping(days, jdbc, settings, later).forgetOldMessages())
                .isEqualTo(1);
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
}
