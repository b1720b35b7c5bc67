package io.highwater.outbox.internal.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.Schedule;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.outbox.housekeeping.CleanupJob;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.scheduling.RecurringMessage;
import io.highwater.outbox.scheduling.ScheduledMessages;
import io.highwater.outbox.tenant.Tenants;
import io.highwater.testing.TestDatabase;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;

/// Routes an application's data source to several schemas.
@Tag("full")
class PlacementIT {
    private static final AtomicInteger DATABASES = new AtomicInteger();
    private static final ThreadLocal<String> PATH = ThreadLocal.withInitial(() -> "public");
    private static final OutboxMessage MESSAGE = OutboxMessage.of("scans", "p-1", new byte[1]);

    private final String name = "placement_" + DATABASES.incrementAndGet();
    private final DataSource database = new AbstractRoutingDataSource() {
        @Override
        protected DataSource determineTargetDataSource() {
            return new DriverManagerDataSource(TestDatabase.jdbcUrl(name) + "?currentSchema=" + PATH.get(), name, name);
        }

        @Override
        protected Object determineCurrentLookupKey() {
            return PATH.get();
        }

        @Override
        public void afterPropertiesSet() {}
    };
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(JdbcOutboxAutoConfiguration.class))
            .withBean(DataSource.class, () -> database);

    @BeforeEach
    void createSchemas() {
        TestDatabase.create(name);
        jdbc.sql("CREATE SCHEMA other; CREATE SCHEMA copied").update();
    }

    @Test
    void aScheduleInAnotherSchemaIsRefusedEvenIfThatIsCaught() {
        on("other", () -> application.run(context -> assertThat(context).hasNotFailed()));

        application.run(context -> on("other", () -> {
            inTransaction(context, outbox -> outbox.append(MESSAGE));
            try {
                inTransaction(
                        context,
                        outbox -> assertThatThrownBy(() -> outbox.append(MESSAGE, Schedule.after(Duration.ZERO)))
                                .hasMessageContaining("declare a bean of io.highwater.outbox.tenant.Tenants"));
            } catch (DataAccessException | TransactionException _) {
                // Whether the driver reports the commit of a failed transaction is its own matter.
            }
            assertThat(count("outbox_event")).isOne();
            assertThat(count("outbox_scheduled_message")).isZero();
        }));
    }

    @Test
    void anOutboxThatNoPublicationHasIsRefusedUntilOneDoes() {
        application.run(context -> on("copied", () -> {
            jdbc.sql("CREATE TABLE outbox_event (LIKE public.outbox_event INCLUDING ALL)")
                    .update();
            assertThatThrownBy(() -> inTransaction(context, outbox -> outbox.append(MESSAGE)))
                    .hasMessageContaining("CREATE PUBLICATION \"outbox_copied\"");

            jdbc.sql("CREATE PUBLICATION outbox_copied FOR TABLE outbox_event").update();
            inTransaction(context, outbox -> outbox.append(MESSAGE));
            assertThat(count("outbox_event")).isOne();
        }));
    }

    @Test
    void tablesFurtherDownTheSearchPathAreUsedOnlyByName() {
        application.run(context -> assertThat(context).hasNotFailed());

        on("other,public", () -> {
            application.run(context -> assertThat(context)
                    .getFailure()
                    .rootCause()
                    .hasMessageContaining("set highwater.schema.name to public if it is this one's, or else to other"));
            application
                    .withPropertyValues("highwater.schema.name=public")
                    .run(context -> inTransaction(context, outbox -> outbox.append(MESSAGE)));
        });
        assertThat(count("outbox_event")).isOne();
    }

    @Test
    void messagesFromBeforeTheTenantsStopTheStartUntilTheyHaveOne() {
        application.run(context -> inTransaction(
                context,
                outbox -> outbox.append(
                        MESSAGE, Schedule.after(Duration.ofDays(1)).withName("scan"))));
        var withTenants = application.withBean(Tenants.class, () -> new Schemas(List.of("public")));

        withTenants.run(context ->
                assertThat(context).getFailure().rootCause().hasMessageContaining("set their column tenant"));

        jdbc.sql("UPDATE outbox_scheduled_message SET tenant = 'public'").update();
        withTenants.run(
                context -> assertThat(context.getBean(ScheduledMessages.class).find("scan"))
                        .isPresent());
    }

    @Test
    void aTenantWhoseSetupFailsDelaysOnlyItselfAndEachGetsTheDeclaredSchedules() {
        application
                .withBean(Tenants.class, () -> new Schemas(List.of("late", "other")))
                .withBean(
                        RecurringMessage.class,
                        () -> new RecurringMessage(
                                MESSAGE, Schedule.every(Duration.ofDays(1)).withName("daily")))
                .run(context -> {
                    assertThat(context.getBean(Tenancy.class).waitingFor())
                            .singleElement()
                            .asString()
                            .contains("late");

                    jdbc.sql("CREATE SCHEMA late").update();

                    for (var tenant : List.of("late", "other")) {
                        on(
                                tenant,
                                () -> await().pollInSameThread()
                                        .atMost(Duration.ofMinutes(1))
                                        .ignoreExceptions()
                                        .until(() -> context.getBean(ScheduledMessages.class)
                                                .find("daily")
                                                .isPresent()));
                    }
                    assertThat(jdbc.sql("SELECT pubname::text FROM pg_publication")
                                    .query(String.class)
                                    .list())
                            .containsExactlyInAnyOrder("outbox_late", "outbox_other");
                });
    }

    @Test
    void anApplicationsExpiryRunsAsEachTenantEvenIfTheyShareTheLibrariesTables() {
        Set<String> cleaned = ConcurrentHashMap.newKeySet();
        var expiry = new Expiry("scans", Duration.ofDays(1), Clock.systemUTC(), (_, _) -> {
            cleaned.add(PATH.get());
            return 0;
        });

        application
                .withPropertyValues("highwater.schema.name=public")
                .withBean(Tenants.class, () -> new Schemas(List.of("other", "copied")))
                .withBean("oldScans", Expiry.class, () -> expiry)
                .run(context -> context.getBean(CleanupJob.class).run());

        assertThat(cleaned).containsExactlyInAnyOrder("other", "copied");
    }

    private record Schemas(List<String> all) implements Tenants {
        @Override
        public String current() {
            return PATH.get();
        }

        @Override
        public void runAs(String tenant, Runnable work) {
            on(tenant, work);
        }
    }

    private static void on(String path, Runnable work) {
        var before = PATH.get();
        PATH.set(path);
        try {
            work.run();
        } finally {
            PATH.set(before);
        }
    }

    private void inTransaction(ApplicationContext context, Consumer<Outbox> work) {
        new TransactionTemplate(new JdbcTransactionManager(database))
                .executeWithoutResult(_ -> work.accept(context.getBean(Outbox.class)));
    }

    private int count(String table) {
        return jdbc.sql("SELECT count(*) FROM " + table).query(Integer.class).single();
    }
}
