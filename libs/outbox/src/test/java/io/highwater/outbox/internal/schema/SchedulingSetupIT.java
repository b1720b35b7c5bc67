package io.highwater.outbox.internal.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.Schedule;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.outbox.internal.scheduling.ScheduledMessageTable;
import io.highwater.outbox.scheduling.ScheduleQuery;
import io.highwater.outbox.scheduling.ScheduledMessages;
import io.highwater.outbox.schema.OutboxTable;
import io.highwater.outbox.schema.SetupException;
import io.highwater.testing.TestDatabase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests where and when the table of scheduled messages is created.
@Tag("full")
class SchedulingSetupIT {
    private static final AtomicInteger DATABASES = new AtomicInteger();

    private final String name = "scheduling_" + DATABASES.incrementAndGet();
    private final DataSource database = new DriverManagerDataSource(TestDatabase.jdbcUrl(name), name, name);
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(JdbcOutboxAutoConfiguration.class))
            .withBean(DataSource.class, () -> database);

    @BeforeEach
    void createDatabase() {
        TestDatabase.create(name);
    }

    @Test
    void anApplicationWithoutTheTableStartsButSchedulesNothing() {
        new Schemas(database).migrate(OutboxTable.SCHEMA);

        for (var mode : List.of("validate", "none")) {
            application.withPropertyValues("highwater.schema.mode=" + mode).run(context -> {
                assertRefused(context, "1-scheduled-messages.sql");
                assertThat(context.getBean(ScheduledMessages.class)
                                .list(ScheduleQuery.ALL)
                                .messages())
                        .isEmpty();
            });
        }
    }

    @Test
    void whatTheFirstVersionOfTheTableHoldsIsSent() throws IOException {
        new Schemas(database).migrate(OutboxTable.SCHEMA);
        jdbc.sql(new ClassPathResource(ScheduledMessageTable.SCHEMA.scripts().getFirst()).getContentAsString(UTF_8))
                .update();
        jdbc.sql("""
            INSERT INTO outbox_scheduled_message (name, due_at, id, source, topic, message_key, type, subject, payload)
            SELECT name, now(), gen_random_uuid(), '/', 'scans', 'p-1', 'A.v1', '', '{}' FROM unnest('{a,NULL}'::text[]) AS name\
            """).update();
        application
                .withPropertyValues("highwater.schema.mode=validate")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("2-recurring-messages.sql"));

        application.run(_ -> await().atMost(Duration.ofSeconds(30))
                .until(() -> jdbc.sql("SELECT id FROM outbox_event")
                                .query()
                                .listOfRows()
                                .size()
                        == 2));
    }

    @Test
    void anInstanceThatHasScheduledNothingSendsWhatAnotherHasLeft() {
        application.run(_ -> {
            application.run(other -> {
                other.getBean("highwaterDueMessagePoller", Lifecycle.class).stop();
                append(other, Duration.ofMillis(100));
            });

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> !jdbc.sql("SELECT id FROM outbox_event")
                            .query()
                            .listOfRows()
                            .isEmpty());
        });
    }

    @Test
    void theTableFollowsTheNameOfTheOutboxAndNeedsNeitherMicrometerNorActuator() {
        application
                .withClassLoader(new FilteredClassLoader(
                        "io.micrometer", "org.springframework.boot.health", "org.springframework.boot.actuate"))
                .withPropertyValues("highwater.schema.name=Front Desk", "highwater.schema.tables.outbox=mail")
                .run(context -> {
                    append(context, Duration.ofMillis(50));

                    await().atMost(Duration.ofSeconds(30))
                            .until(() -> !jdbc.sql("SELECT id FROM \"Front Desk\".mail")
                                    .query()
                                    .listOfRows()
                                    .isEmpty());
                });

        assertThat(tablesOfScheduledMessages()).containsExactly("Front Desk.mail_scheduled");
    }

    @Test
    void anOutboxCalledOutboxDoesNotShareTheTableOfADefaultOne() {
        application.run(context -> append(context, Duration.ofDays(1)));

        application
                .withPropertyValues("highwater.schema.table-prefix=b_", "highwater.schema.tables.outbox=outbox")
                .run(context -> append(context, Duration.ofDays(1)));

        assertThat(tablesOfScheduledMessages())
                .containsExactlyInAnyOrder("public.outbox_scheduled_message", "public.outbox_scheduled");
    }

    @Test
    void aStrangersTableOrColumnIsRefusedOnlyWhenAMessageIsScheduled() {
        jdbc.sql("CREATE TABLE outbox_scheduled_message (job text)").update();
        application.run(context -> assertRefused(context, "is not the one of"));

        jdbc.sql("DROP TABLE outbox_scheduled_message; ALTER TABLE outbox_event ALTER headers TYPE jsonb USING NULL")
                .update();

        application.run(context -> assertRefused(context, "the column headers"));
    }

    private void assertRefused(ApplicationContext context, String reason) {
        assertThatThrownBy(() -> append(context, Duration.ofDays(1)))
                .isInstanceOf(SetupException.class)
                .hasMessageContaining(reason);
    }

    private void append(ApplicationContext context, Duration delay) {
        new TransactionTemplate(new JdbcTransactionManager(database))
                .executeWithoutResult(_ -> context.getBean(Outbox.class)
                        .append(OutboxMessage.of("scans", "p-1", new byte[1]), Schedule.after(delay)));
    }

    private List<String> tablesOfScheduledMessages() {
        return jdbc.sql(
                        "SELECT schemaname || '.' || tablename FROM pg_tables WHERE tablename LIKE '%scheduled%' AND tablename NOT LIKE '%action'")
                .query(String.class)
                .list();
    }
}
