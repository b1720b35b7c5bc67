package io.highwater.outbox.internal.scheduling;

import io.highwater.outbox.Outbox;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.internal.erasure.Eraser;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.DatabaseSetup;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.testing.SchemaSetup;
import io.highwater.outbox.internal.transaction.AutoCommit;
import io.highwater.outbox.internal.transaction.TransactionGuard;
import io.highwater.outbox.scheduling.RecurringMessage;
import io.highwater.outbox.scheduling.ScheduledMessages;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/// Configures the table of scheduled messages, its poller, its clean-up and the operator's view.
@Configuration(proxyBeanMethods = false)
public final class SchedulingConfiguration {
    SchedulingConfiguration() {}

    @Bean
    ScheduledMessageTable highwaterScheduledMessageTable(DataSource dataSource, Tables tables) {
        return new ScheduledMessageTable(dataSource, tables);
    }

    @Bean
    DatabaseSetup highwaterScheduledMessageCheck(ScheduledMessageTable table) {
        return table::requireTenantRows;
    }

    @Bean
    DeclaredSchedules highwaterDeclaredSchedules(ObjectProvider<RecurringMessage> beans) {
        return new DeclaredSchedules(() -> beans.stream().toList());
    }

    @Bean
    ScheduledMessageStore highwaterScheduledMessageStore(ScheduledMessageTable table, DeclaredSchedules declared) {
        return new ScheduledMessageStore(table, declared, table::now);
    }

    @Bean
    @DependsOn("highwaterSchemas")
    DueMessagePoller highwaterDueMessagePoller(
            DataSource dataSource,
            ScheduledMessageTable table,
            DeclaredSchedules declared,
            ScheduledMessageStore store,
            ObjectProvider<Outbox> outbox,
            SchedulingSettings settings,
            Tenancy tenancy,
            SchemaSetup setup) {
        Runnable declare = () -> declared.all()
                .forEach(bean -> transactionsOf(dataSource).executeWithoutResult(_ -> {
                    outbox.getObject().append(bean.message(), bean.schedule());
                    store.markDeclared(bean.name());
                }));
        return new DueMessagePoller(
                table,
                declared,
                new AutoCommit(dataSource),
                settings,
                tenancy,
                declare,
                !setup.isTestWithoutPostgres());
    }

    @Bean
    @DependsOn("highwaterSchemas")
    ScheduledMessages highwaterScheduledMessages(
            DataSource dataSource, ScheduledMessageTable table, DeclaredSchedules declared, TransactionGuard guard) {
        return new JdbcScheduledMessages(table, declared, guard, transactionsOf(dataSource));
    }

    @Bean
    @Order(Eraser.TABLES)
    Eraser highwaterScheduledMessageEraser(ScheduledMessageTable table, DataSource dataSource) {
        return new ScheduledMessageEraser(table, new AutoCommit(dataSource));
    }

    /// Uses the system clock instead of the application's `Clock`, because the rows carry the database's time.
    @Bean
    Expiry highwaterScheduledMessageExpiry(ScheduledMessageStore store, SchedulingSettings settings) {
        return new Expiry(
                "names of scheduled messages", settings.nameRetention(), Clock.systemUTC(), store::deleteEndedBefore);
    }

    private static TransactionTemplate transactionsOf(DataSource dataSource) {
        var transactions = new TransactionTemplate(new JdbcTransactionManager(dataSource));
        transactions.setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED);
        return transactions;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static final class Metrics {
        @Bean
        MeterBinder highwaterScheduledMessageMetrics(DueMessagePoller poller) {
            return meters -> TimeGauge.builder(
                            "highwater.outbox.scheduled.overdue",
                            poller,
                            TimeUnit.MILLISECONDS,
                            it -> it.overdue().time().toMillis())
                    .description("how long the oldest scheduled message has been due without being sent")
                    .register(meters);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static final class Health {
        @Bean
        HealthIndicator outboxSchedulingHealthIndicator(DueMessagePoller poller) {
            return new ScheduledMessagesHealthIndicator(poller);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebEndpoint.class)
    static final class Endpoint {
        @Bean
        ScheduledMessagesEndpoint highwaterScheduledMessagesEndpoint(ScheduledMessages messages, Tenancy tenancy) {
            return new ScheduledMessagesEndpoint(messages, tenancy);
        }
    }
}
