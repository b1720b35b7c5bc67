package io.highwater.outbox.autoconfigure;

import io.highwater.outbox.Inbox;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.consume.ListenerConfiguration;
import io.highwater.outbox.consume.ListenersAutoConfiguration;
import io.highwater.outbox.housekeeping.Housekeeping;
import io.highwater.outbox.housekeeping.HousekeepingSettings;
import io.highwater.outbox.housekeeping.OutboxDays;
import io.highwater.outbox.housekeeping.OutboxUpkeep;
import io.highwater.outbox.participant.OldSagaSteps;
import io.highwater.outbox.participant.ParticipantAutoConfiguration;
import io.highwater.outbox.participant.SagaStepSettings;
import io.highwater.outbox.participant.SagaSteps;
import io.highwater.outbox.schema.Tables;
import io.highwater.outbox.transaction.AutoCommit;
import java.time.Clock;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.StringUtils;
import tools.jackson.databind.json.JsonMapper;

/// Auto-configures the beans that the starter adds to the libraries it bundles.
@AutoConfiguration(
        before = {ListenersAutoConfiguration.class, ParticipantAutoConfiguration.class, KafkaAutoConfiguration.class})
@EnableConfigurationProperties(SagaStepSettings.class)
@Import(ListenerConfiguration.class)
@SuppressWarnings("deprecation")
public class OutboxAutoConfiguration {
    /// Registers bean aliases without the `highwater` prefix, which applications use, as in `@DependsOn("outbox")`.
    @Bean
    static BeanFactoryPostProcessor highwaterStarterAliases() {
        return beans -> {
            for (var alias :
                    List.of("outbox", "inbox", "payloadReader", "traceContext", "subscriptions", "listenerBacklog")) {
                var name = "highwater" + StringUtils.capitalize(alias);
                if (beans.containsBean(name) && !beans.containsBean(alias)) {
                    beans.registerAlias(name, alias);
                }
            }
        };
    }

    /// Is lazy, because only services that execute saga steps have the step table.
    @Bean
    @Lazy
    OldSagaSteps oldSagaSteps(DataSource database, Tables tables, SagaStepSettings settings, Clock clock) {
        return new OldSagaSteps(database, tables, settings, clock);
    }

    @Bean
    @Lazy
    @DependsOn("oldSagaSteps")
    SagaSteps sagaSteps(JdbcClient jdbc, Tables tables, Outbox outbox, JsonMapper json, Clock clock) {
        return new SagaSteps(jdbc, tables, outbox, json, clock);
    }

    @Bean
    Housekeeping housekeeping(
            DataSource database,
            Tables tables,
            PlatformTransactionManager transactions,
            HousekeepingSettings settings,
            Clock clock) {
        var jdbc = JdbcClient.create(database);
        var days = new OutboxDays(jdbc, tables, new TransactionTemplate(transactions), settings.connectSlot());
        return new Housekeeping(
                new OutboxUpkeep(days, settings.outboxRetention(), clock),
                new Inbox(jdbc, tables).expiry(settings.inboxRetention(), clock).committedBy(new AutoCommit(database)));
    }
}
