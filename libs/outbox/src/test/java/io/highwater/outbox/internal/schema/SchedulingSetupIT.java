package io.highwater.outbox.internal.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.Schedule;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests where and when the table of scheduled messages is created.
@ExtendWith(OutputCaptureExtension.class)
@Tag("full")
class SchedulingSetupIT {
    private static final AtomicInteger DATABASES = new AtomicInteger();
    private static final String ENABLED = "highwater.outbox.scheduling.enabled=true";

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
    void theTableComesWithTheSettingAndItsMessagesAreNotForgottenWithoutIt(CapturedOutput output) {
        application.run(context -> assertThatIllegalStateException()
                .isThrownBy(() -> append(context, Duration.ofDays(1)))
                .withMessageContaining(ENABLED));
        assertThat(tablesOfScheduledMessages()).isEmpty();
        application
                .withPropertyValues(ENABLED, "highwater.schema.mode=validate")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("1-scheduled-messages.sql"));

        application.withPropertyValues(ENABLED).run(context -> append(context, Duration.ofDays(1)));
        assertThat(output).doesNotContain("does not send them");
        application.run(context -> assertThat(context).hasNotFailed());

        assertThat(output).contains("Messages wait in outbox_scheduled_message, but this instance does not send them");
    }

    @Test
    void theTableFollowsTheNameOfTheOutboxAndNeedsNeitherMicrometerNorActuator() {
        application
                .withClassLoader(new FilteredClassLoader("io.micrometer", "org.springframework.boot.health"))
                .withPropertyValues(ENABLED, "highwater.schema.name=Front Desk", "highwater.schema.tables.outbox=mail")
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
        application.withPropertyValues(ENABLED).run(context -> append(context, Duration.ofDays(1)));

        application
                .withPropertyValues(
                        ENABLED, "highwater.schema.table-prefix=b_", "highwater.schema.tables.outbox=outbox")
                .run(context -> append(context, Duration.ofDays(1)));

        assertThat(tablesOfScheduledMessages())
                .containsExactlyInAnyOrder("public.outbox_scheduled_message", "public.outbox_scheduled");
    }

    @Test
    void aStrangersTableOrColumnIsRefusedOnlyWithScheduling() {
        jdbc.sql("CREATE TABLE outbox_scheduled_message (job text)").update();
        application.run(context -> assertThat(context).hasNotFailed());
        application
                .withPropertyValues(ENABLED)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("is not the one of"));

        jdbc.sql("DROP TABLE outbox_scheduled_message; ALTER TABLE outbox_event ALTER headers TYPE jsonb USING NULL")
                .update();

        application
                .withPropertyValues(ENABLED)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("the column headers"));
    }

    private void append(ApplicationContext context, Duration delay) {
        new TransactionTemplate(new JdbcTransactionManager(database))
                .executeWithoutResult(_ -> context.getBean(Outbox.class)
                        .append(OutboxMessage.of("scans", "p-1", new byte[1]), Schedule.after(delay)));
    }

    private List<String> tablesOfScheduledMessages() {
        return jdbc.sql("SELECT schemaname || '.' || tablename FROM pg_tables WHERE tablename LIKE '%scheduled%'")
                .query(String.class)
                .list();
    }
}
