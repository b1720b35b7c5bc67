package io.highwater.outbox.internal.scheduling;

import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.internal.schema.Schema;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.testing.SchemaSetup;
import io.highwater.outbox.internal.transaction.AutoCommit;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Configures the table of scheduled messages, its poller and its clean-up, if scheduling is enabled.
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty(SchedulingConfiguration.ENABLED)
public final class SchedulingConfiguration {
    /// The enabling property. Nested classes repeat the condition, because a component scan finds them separately.
    static final String ENABLED = "highwater.outbox.scheduling.enabled";

    SchedulingConfiguration() {}

    @Bean
    Schema highwaterScheduledMessageSchema() {
        return ScheduledMessageTable.SCHEMA;
    }

    @Bean
    @DependsOn("highwaterSchemas")
    DueMessagePoller highwaterDueMessagePoller(
            DataSource dataSource, Tables tables, SchedulingSettings settings, SchemaSetup setup) {
        var mover = new DueMessageMover(JdbcClient.create(dataSource), tables);
        return new DueMessagePoller(mover, new AutoCommit(dataSource), settings, !setup.isTestWithoutPostgres());
    }

    /// Uses the system clock instead of the application's `Clock`, because the rows carry the database's time.
    @Bean
    Expiry highwaterScheduledMessageExpiry(DataSource dataSource, Tables tables, SchedulingSettings settings) {
        var store = new ScheduledMessageStore(JdbcClient.create(dataSource), tables);
        return new Expiry(
                "names of scheduled messages", settings.nameRetention(), Clock.systemUTC(), store::deleteEndedBefore);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    @ConditionalOnBooleanProperty(ENABLED)
    static final class Metrics {
        @Bean
        MeterBinder highwaterScheduledMessageMetrics(DueMessagePoller poller) {
            return meters -> TimeGauge.builder(
                            "highwater.outbox.scheduled.overdue",
                            poller,
                            TimeUnit.MILLISECONDS,
                            it -> it.overdue().toMillis())
                    .description("how long the oldest scheduled message has been due without being sent")
                    .register(meters);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    @ConditionalOnBooleanProperty(ENABLED)
    static final class Health {
        @Bean
        HealthIndicator outboxSchedulingHealthIndicator(DueMessagePoller poller) {
            return new ScheduledMessagesHealthIndicator(poller);
        }
    }
}
