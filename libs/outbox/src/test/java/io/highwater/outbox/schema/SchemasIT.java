package io.highwater.outbox.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.testing.Postgres;
import io.highwater.testing.TestDatabase;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.assertj.core.api.InstanceOfAssertFactories;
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

/// The start of an application, in databases as people have them.
@ExtendWith(OutputCaptureExtension.class)
@Tag("full")
class SchemasIT {
    private static final AtomicInteger DATABASES = new AtomicInteger();

    private static final Schema NOTES_1 = new Schema("notes", "note", List.of("notes/1-notes.sql"));
    private static final Schema NOTES_2 =
            new Schema("notes", "note", List.of("notes/1-notes.sql", "notes/2-authors.sql"));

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

        asSuperuser(
                name,
                "SET ROLE \"Late \"\"relay\"\"\"; SELECT FROM outbox_event; UPDATE relay_heartbeat SET at = now()");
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
        asSuperuser(name, new ClassPathResource(OutboxTable.SCHEMA.scripts().getFirst()).getContentAsString(UTF_8));
        asSuperuser(name, "GRANT SELECT, INSERT ON ALL TABLES IN SCHEMA public TO payments");

        with(new DriverManagerDataSource(TestDatabase.jdbcUrl(name), "payments", "payments"))
                .withPropertyValues("highwater.schema.mode=" + mode)
                .run(this::assertAppends);

        assertThat(log).contains("until its owner runs: GRANT USAGE ON SCHEMA public TO relay; GRANT SELECT");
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

    private ApplicationContextRunner with(DataSource dataSource) {
        return application.withBean(DataSource.class, () -> dataSource);
    }

    private void assertAppends(AssertableApplicationContext context) {
        var dataSource = context.getBean(DataSource.class);
        var id = new TransactionTemplate(new JdbcTransactionManager(dataSource))
                .execute(_ -> context.getBean(Outbox.class).append("notes", "key", new Noted("hello")));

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
}
