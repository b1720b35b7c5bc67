package io.highwater.outbox.internal.scheduling;

import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.Schedule;
import io.highwater.outbox.ScheduleResult;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.outbox.scheduling.RecurringMessage;
import io.highwater.testing.TestDatabase;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// An application with a new database, of which a test starts instances.
final class SchedulingApplication {
    static final OutboxMessage REPORT = OutboxMessage.of("reports", "all", new byte[1]);

    private static final AtomicInteger DATABASES = new AtomicInteger();

    final String name = "recurring_" + DATABASES.incrementAndGet();
    final DataSource database = new DriverManagerDataSource(TestDatabase.jdbcUrl(name), name, name);
    final JdbcClient jdbc = JdbcClient.create(database);
    final TransactionTemplate transactions = new TransactionTemplate(new JdbcTransactionManager(database));

    SchedulingApplication() {
        TestDatabase.create(name);
    }

    ApplicationContextRunner declaring(Schedule... schedules) {
        var instance = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(JdbcOutboxAutoConfiguration.class))
                .withPropertyValues("highwater.outbox.scheduling.poll-interval=20ms")
                .withBean(DataSource.class, () -> database);
        for (var schedule : schedules) {
            instance = instance.withBean(
                    schedule.toString(), RecurringMessage.class, () -> new RecurringMessage(REPORT, schedule));
        }
        return instance;
    }

    ScheduleResult append(ApplicationContext instance, OutboxMessage message, Schedule schedule) {
        return transactions.execute(_ -> instance.getBean(Outbox.class).append(message, schedule));
    }

    /// Makes the database look as if no instance had run for this long.
    void downtime(String interval) {
        jdbc.sql("UPDATE outbox_scheduled_message SET due_at = due_at - ?::interval")
                .param(interval)
                .update();
    }

    /// Returns the number of occurrences that each sent message stands for; 0 if it does not recur.
    List<Integer> sent() {
        return jdbc.sql(
                        "SELECT coalesce((headers::json ->> 'ce_occurrences')::int, 0) FROM outbox_event ORDER BY created_at")
                .query(Integer.class)
                .list();
    }
}
