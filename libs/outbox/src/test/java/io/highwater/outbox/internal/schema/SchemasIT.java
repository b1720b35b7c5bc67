package io.highwater.outbox.internal.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.highwater.contracts.MessageType;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxSerializer;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.outbox.housekeeping.CleanupJob;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.schema.OutboxTable;
import io.highwater.outbox.schema.SetupException;
import io.highwater.testing.Postgres;
import io.highwater.testing.TestDatabase;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.kafka.common.serialization.LongSerializer;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests application startup against realistic existing databases.
@ExtendWith(OutputCaptureExtension.class)
@Tag("full")
class SchemasIT {
    private static final AtomicInteger DATABASES = new AtomicInteger();

    private static final Schema.Mark TEXTS = new Schema.Mark(1, "note", "text");
    private static final Schema NOTES_1 = new Schema("notes", "note", List.of("notes/1-notes.sql"), List.of(TEXTS));
    private static final Schema NOTES_2 = new Schema(
            "notes",
            "note",
            List.of("notes/1-notes.sql", "notes/2-authors.sql"),
            List.of(TEXTS, new Schema.Mark(2, "note", "author")));

    private static final OutboxSerializer LONGS =
            OutboxSerializer.forClass(Long.class, new LongSerializer(), "application/x-long");

    private final String name = "schemas_" + DATABASES.incrementAndGet();
    private final DataSource database = new DriverManagerDataSource(TestDatabase.jdbcUrl(name), "orders", "orders");
    private final JdbcClient jdbc = JdbcClient.create(database);

    private final ApplicationContextRunner application =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(JdbcOutboxAutoConfiguration.class));

    @BeforeEach
    void createDatabase() {
        asSuperuser("postgres", "CREATE DATABASE %s OWNER orders".formatted(name));
    }

    @Test
    void theTablesComeAfterThoseOfTheApplicationsFlyway() {
        application
                .withConfiguration(AutoConfigurations.of(FlywayAutoConfiguration.class))
                .withPropertyValues("spring.flyway.locations=classpath:own")
                .withBean(DataSource.class, () -> database)
                .run(this::assertAppends);

        assertThat(jdbc.sql("SELECT version FROM flyway_schema_history")
                        .query(String.class)
                        .list())
                .containsExactly("1");
    }

    @Test
    void aPayloadThatNoListenerCouldReadIsNotStored() {
        var payload = new Quoted(new Noted("hello"));

        with(database).run(context -> assertThatIllegalArgumentException().isThrownBy(() -> append(context, payload)));

        assertThat(texts("SELECT payload FROM outbox_event")).isEmpty();
    }

    @Test
    void itNeedsNeitherTracingNorKafka() {
        with(database)
                .withClassLoader(new FilteredClassLoader("io.micrometer.tracing", "org.apache.kafka"))
                .run(this::assertAppends);
    }

    @Test
    void aMissingRoleIsOneSentenceAndGetsItsPrivilegesAtTheNextStart(CapturedOutput log) {
        var started = with(database).withPropertyValues("highwater.outbox.relay-role=Late \"relay\"");
        started.run(this::assertAppends);
        assertThat(log).contains("the role Late \"relay\" does not exist");

        asSuperuser(name, "CREATE ROLE \"Late \"\"relay\"\"\"");
        started.run(this::assertAppends);

        asSuperuser(name, "SET ROLE \"Late \"\"relay\"\"\"; SELECT FROM outbox_event");
    }

    @Test
    void aDroppedPublicationIsBackAfterTheNextStart() {
        with(database).run(this::assertAppends);
        jdbc.sql("DROP PUBLICATION outbox").update();

        with(database).run(this::assertAppends);

        assertThat(jdbc.sql("SELECT tablename FROM pg_publication_tables WHERE pubname = 'outbox'")
                        .query(String.class)
                        .list())
                .containsExactly("outbox_event");
    }

    @Test
    void aMissingTableIsOneSentence() {
        assertRefused(
                with(database).withPropertyValues("highwater.schema.mode=validate"),
                "The table outbox_event does not exist: apply io/highwater/outbox/schema/1-outbox.sql");
    }

    @ParameterizedTest
    @ValueSource(strings = {"validate", "migrate"})
    void tablesThatTheOwnerHasMadeNeedNoPrivilegeToCreate(String mode, CapturedOutput log) throws IOException {
        for (var script : OutboxTable.SCHEMA.scripts()) {
            asSuperuser(name, new ClassPathResource(script).getContentAsString(UTF_8));
        }
        asSuperuser(name, "DROP TABLE relay_heartbeat"); // No program uses this table.
        asSuperuser(name, "GRANT SELECT, INSERT ON ALL TABLES IN SCHEMA public TO payments");

        with(new DriverManagerDataSource(TestDatabase.jdbcUrl(name), "payments", "payments"))
                .withPropertyValues("highwater.schema.mode=" + mode)
                .run(this::assertAppends);

        assertThat(log).contains("until its owner runs: GRANT SELECT");
    }

    @Test
    void aUserThatMayNotCreateTablesIsOneSentence() {
        assertRefused(
                with(new DriverManagerDataSource(TestDatabase.jdbcUrl(name), "payments", "payments")),
                "1-outbox.sql (ERROR: permission denied for schema public)");
    }

    @Test
    void anotherOutboxOfTheSameNameIsOneSentence() {
        jdbc.sql("CREATE TABLE outbox_event (aggregatetype text)").update();

        assertRefused(with(database), "The table outbox_event is not the one of");
    }

    @Test
    void aSchemaOfTheApplicationsOwnIsUsed() {
        jdbc.sql("CREATE SCHEMA shop").update();

        with(new DriverManagerDataSource(TestDatabase.jdbcUrl(name) + "?currentSchema=shop", "orders", "orders"))
                .run(this::assertAppends);

        asSuperuser(name, "SET ROLE relay; SELECT FROM shop.outbox_event");
    }

    @Test
    void afterFlywaysCleanTheOutboxIsBackInItsPublication() {
        with(database).run(this::assertAppends);
        Flyway.configure().dataSource(database).cleanDisabled(false).load().clean();

        with(database).run(this::assertAppends);

        assertThat(publications()).containsExactly("outbox public.outbox_event");
    }

    @Test
    void outboxesOfOneDatabaseKeepAPublicationEach() {
        for (var schema : List.of("loans", "fees", "fees", "loans")) {
            jdbc.sql("DROP SCHEMA IF EXISTS %1$s CASCADE; CREATE SCHEMA %1$s".formatted(schema))
                    .update();
            with(new DriverManagerDataSource(
                            TestDatabase.jdbcUrl(name) + "?currentSchema=" + schema, "orders", "orders"))
                    .run(this::assertAppends);
        }

        assertThat(publications()).containsExactly("outbox loans.outbox_event", "outbox_fees fees.outbox_event");
    }

    @Test
    void aPublicationOfTheApplicationIsLeftAlone() {
        jdbc.sql("CREATE TABLE letter (); CREATE PUBLICATION outbox FOR TABLE letter")
                .update();

        with(database).run(this::assertAppends);

        assertThat(publications()).containsExactly("outbox public.letter", "outbox_public public.outbox_event");
    }

    @Test
    void schemaAndNamesCanBeSet() {
        jdbc.sql("CREATE TABLE outbox_event (aggregatetype text)").update();
        var named = with(database)
                .withPropertyValues(
                        "highwater.schema.name=Loan-Service",
                        "highwater.schema.table-prefix=hw_",
                        "highwater.schema.tables.outbox=order",
                        "highwater.outbox.publication=loans");

        for (var mode : List.of("migrate", "migrate", "validate")) {
            named.withPropertyValues("highwater.schema.mode=" + mode).run(context -> {
                append(context);
                context.getBean(CleanupJob.class).run();
            });
        }

        assertThat(publications()).containsExactly("loans Loan-Service.order");
        assertThat(texts("SELECT message_key FROM \"Loan-Service\".order")).hasSize(3);
        assertThat(texts("SELECT tablename FROM pg_tables WHERE schemaname = 'public'"))
                .containsExactly("outbox_event");
        assertThat(texts("SELECT tablename FROM pg_tables WHERE schemaname = 'Loan-Service'"))
                .hasSizeGreaterThanOrEqualTo(8)
                .allMatch(table -> table.matches("hw_.*|order.*"));
        asSuperuser(name, "SET ROLE relay; SELECT FROM \"Loan-Service\".order");
    }

    @ParameterizedTest
    @ValueSource(strings = {"name=a'b", "table-prefix=a;", "tables.inbox=Inbox", "tables.inbox=outbox_event"})
    void anUnusableNameIsOneSentence(String setting) {
        assertRefused(with(database).withPropertyValues("highwater.schema." + setting), "highwater.schema");
    }

    @Test
    void theCleanupCommitsWhateverThePoolsDefaults() {
        var pool = new HikariDataSource();
        pool.setDataSource(database);
        pool.setAutoCommit(false);
        pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
        jdbc.sql("CREATE TABLE note AS SELECT 'old' AS text").update();
        var notes = new Expiry("notes", Duration.ofDays(1), Clock.systemUTC(), (_, _) -> {
            var deleted = new JdbcTemplate(pool).update("DELETE FROM note");
            return new TransactionTemplate(new JdbcTransactionManager(pool)).execute(_ -> deleted);
        });

        with(pool).withBean(Expiry.class, () -> notes).run(context -> {
            createOldDay();
            context.getBean(CleanupJob.class).run();
        });

        assertThat(texts("SELECT text FROM note")).isEmpty();
        assertThat(texts("SELECT table_name FROM outbox_expired_day")).containsExactly("outbox_event_20200101");
    }

    @Test
    void aDayStaysWhileOnlyAnotherOutboxHasARelay() {
        with(database).withPropertyValues("highwater.schema.name=fees").run(this::append);
        with(database).run(context -> {
            createOldDay();
            context.getBean(CleanupJob.class).run();
            asSuperuser(name, "SELECT pg_create_logical_replication_slot('loans', 'pgoutput')");
            try (var relay = database.getConnection();
                    var statement = relay.createStatement()) {
                for (var table : List.of("fees.outbox_event", "public.outbox_event")) {
                    assertThat(texts("SELECT tablename FROM pg_tables")).contains("outbox_event_20200101");
                    statement.execute(
                            "SELECT pg_advisory_lock_shared(x'73656e74'::int, '%s'::regclass::int)".formatted(table));
                    context.getBean(CleanupJob.class).run();
                }
            }
        });

        assertThat(texts("SELECT tablename FROM pg_tables")).doesNotContain("outbox_event_20200101");
    }

    @Test
    void anUpgradeGivesWayToALongReader() throws IOException, SQLException {
        new JdbcTemplate(database)
                .execute(new ClassPathResource(OutboxTable.SCHEMA.scripts().getFirst()).getContentAsString(UTF_8));
        try (var reader = database.getConnection();
                var statement = reader.createStatement()) {
            statement.execute("BEGIN; SELECT FROM outbox_event");
            assertRefused(
                    with(database),
                    "2-outbox-headers.sql and io/highwater/outbox/schema/3-outbox-binary.sql: start again");
        }

        with(database).run(this::assertAppends);

        assertThat(texts("SELECT headers FROM outbox_event")).hasSize(1);
    }

    @Test
    void anOutboxOfTheFirstReleaseTakesBytesAfterAnUpgradeThatTouchesNoRow() throws IOException {
        for (var script : OutboxTable.SCHEMA.scripts().subList(0, 2)) {
            new JdbcTemplate(database).execute(new ClassPathResource(script).getContentAsString(UTF_8));
        }
        jdbc.sql("ALTER TABLE outbox_event RENAME CONSTRAINT outbox_event_payload_check TO other")
                .update();
        with(database).withPropertyValues("highwater.schema.mode=none").run(this::assertAppends);
        assertRefused(
                with(database).withPropertyValues("highwater.schema.mode=validate"),
                "not up to date: apply io/highwater/outbox/schema/3-outbox-binary.sql");
        var files = "SELECT relfilenode::text FROM pg_class WHERE relname LIKE 'outbox_event%' ORDER BY relname";
        var before = texts(files);

        new Schemas(database).migrate(OutboxTable.SCHEMA);

        assertThat(texts(files)).isEqualTo(before);
        assertThat(texts("SELECT DISTINCT convalidated::text FROM pg_constraint WHERE conname LIKE '%row_check'"))
                .containsExactly("false");
        with(database).run(context -> {
            context.getBean(CleanupJob.class).run();
            append(context, new byte[900_000]);
        });
        assertThat(texts("SELECT length(payload)::text FROM outbox_event")).containsExactly("16", "1200000");
        assertThatThrownBy(() -> jdbc.sql("UPDATE outbox_event SET payload = repeat('x', 900001)")
                        .update())
                .hasMessageContaining("outbox_event_row_check");
    }

    @Test
    void serializerBeansAreUsed() {
        with(database).withBean(OutboxSerializer.class, () -> LONGS).run(context -> append(context, 1L));

        assertThat(texts("SELECT payload FROM outbox_event")).containsExactly("AAAAAAAAAAE=");
    }

    @Test
    void instancesThatStartTogetherApplyEachScriptOnce() throws Exception {
        Callable<Void> start = () -> {
            new Schemas(database).migrate(NOTES_2);
            return null;
        };
        try (var instances = TestDatabase.rivals()) {
            for (var instance : instances.invokeAll(Collections.nCopies(4, start))) {
                instance.get();
            }
        }

        assertThat(jdbc.sql("SELECT author FROM note").query(String.class).list())
                .containsExactly("unknown");
    }

    @Test
    void tablesFromElsewhereAreTakenOverAndAnOlderInstanceStillStarts() {
        jdbc.sql("CREATE TABLE note (text text); INSERT INTO note VALUES ('kept')")
                .update();

        new Schemas(database).migrate(NOTES_2);
        new Schemas(database).migrate(NOTES_1);

        assertThat(jdbc.sql("SELECT text || ' ' || author FROM note")
                        .query(String.class)
                        .list())
                .containsExactly("kept unknown");
    }

    private void createOldDay() {
        jdbc.sql("CREATE TABLE outbox_event_20200101 PARTITION OF outbox_event"
                        + " FOR VALUES FROM ('2020-01-01Z') TO ('2020-01-02Z')")
                .update();
    }

    private List<String> publications() {
        return texts("SELECT format('%s %s.%s', pubname, schemaname, tablename) FROM pg_publication_tables ORDER BY"
                + " pubname");
    }

    private List<String> texts(String query) {
        return jdbc.sql(query).query(String.class).list();
    }

    private UUID append(AssertableApplicationContext context) {
        return append(context, new Noted("hello"));
    }

    private UUID append(AssertableApplicationContext context, Object payload) {
        return new TransactionTemplate(new JdbcTransactionManager(context.getBean(DataSource.class)))
                .execute(_ -> context.getBean(Outbox.class).append("notes", "key", payload));
    }

    private ApplicationContextRunner with(DataSource dataSource) {
        return application.withBean(DataSource.class, () -> dataSource);
    }

    private void assertAppends(AssertableApplicationContext context) {
        var dataSource = context.getBean(DataSource.class);
        var id = append(context);

        assertThat(JdbcClient.create(dataSource)
                        .sql("SELECT payload FROM outbox_event WHERE id = ?")
                        .param(id)
                        .query(String.class)
                        .single())
                .isEqualTo("{\"text\":\"hello\"}");
    }

    private static void assertRefused(ApplicationContextRunner application, String sentence) {
        application.run(context -> assertThat(
                        Stream.iterate(context.getStartupFailure(), Objects::nonNull, Throwable::getCause))
                .filteredOn(SetupException.class::isInstance)
                .singleElement(InstanceOfAssertFactories.THROWABLE)
                .hasMessageContaining(sentence));
    }

    private static void asSuperuser(String database, String sql) {
        new JdbcTemplate(new DriverManagerDataSource(
                        TestDatabase.jdbcUrl(database), Postgres.SUPERUSER, Postgres.SUPERUSER))
                .execute(sql);
    }

    @MessageType("Noted.v1")
    record Noted(String text) {}

    @MessageType("Quoted.v1")
    record Quoted(Record original) {}
}
