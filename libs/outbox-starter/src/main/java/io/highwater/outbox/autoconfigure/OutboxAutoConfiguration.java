package io.highwater.outbox.autoconfigure;

import io.highwater.outbox.Outbox;
import io.highwater.outbox.consume.ListenerConfiguration;
import io.highwater.outbox.consume.ListenersAutoConfiguration;
import io.highwater.outbox.housekeeping.Housekeeping;
import io.highwater.outbox.housekeeping.HousekeepingSettings;
import io.highwater.outbox.housekeeping.OutboxDays;
import io.highwater.outbox.participant.OldSagaSteps;
import io.highwater.outbox.participant.ParticipantAutoConfiguration;
import io.highwater.outbox.participant.SagaStepSettings;
import io.highwater.outbox.participant.SagaSteps;
import java.time.Clock;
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
import tools.jackson.databind.json.JsonMapper;

/// What the starter adds to the libraries that it bundles.
@AutoConfiguration(
        before = {ListenersAutoConfiguration.class, ParticipantAutoConfiguration.class, KafkaAutoConfiguration.class})
@EnableConfigurationProperties(SagaStepSettings.class)
@Import(ListenerConfiguration.class)
@SuppressWarnings("deprecation")
public class OutboxAutoConfiguration {
    /// Only services that carry out steps have the table.
    @Bean
    @Lazy
    OldSagaSteps oldSagaSteps(JdbcClient jdbc, SagaStepSettings settings, Clock clock) {
        return new OldSagaSteps(jdbc, settings, clock);
    }

    @Bean
    @Lazy
    @DependsOn("oldSagaSteps")
    SagaSteps sagaSteps(JdbcClient jdbc, Outbox outbox, JsonMapper json, Clock clock) {
        return new SagaSteps(jdbc, outbox, json, clock);
    }

    @Bean
    Housekeeping housekeeping(
            JdbcClient jdbc, PlatformTransactionManager transactions, HousekeepingSettings settings, Clock clock) {
        return new Housekeeping(new OutboxDays(jdbc, new TransactionTemplate(transactions)), jdbc, settings, clock);
    }
}
