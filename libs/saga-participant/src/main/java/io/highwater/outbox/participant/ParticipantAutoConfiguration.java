package io.highwater.outbox.participant;

import io.highwater.outbox.Outbox;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.schema.Schema;
import io.highwater.outbox.schema.Schemas;
import java.time.Clock;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

/// The [SagaSteps] of an application, their table and their clean-up.
@AutoConfiguration(after = JdbcOutboxAutoConfiguration.class)
@ConditionalOnBean(Schemas.class)
@ConditionalOnMissingBean(SagaSteps.class)
@EnableConfigurationProperties(SagaStepSettings.class)
public final class ParticipantAutoConfiguration {
    ParticipantAutoConfiguration() {}

    @Bean
    Schema highwaterSagaStepSchema() {
        return new Schema("saga steps", "saga_step", List.of("io/highwater/outbox/schema/1-saga-steps.sql"));
    }

    @Bean
    SagaSteps highwaterSagaSteps(
            DataSource dataSource, Outbox outbox, ObjectProvider<JsonMapper> json, ObjectProvider<Clock> clock) {
        return new SagaSteps(
                JdbcClient.create(dataSource),
                outbox,
                json.getIfUnique(JsonMapper::shared),
                clock.getIfUnique(Clock::systemUTC));
    }

    @Bean
    Expiry highwaterSagaStepExpiry(DataSource dataSource, SagaStepSettings settings, ObjectProvider<Clock> clock) {
        return SagaSteps.expiry(JdbcClient.create(dataSource), settings.keep(), clock.getIfUnique(Clock::systemUTC));
    }
}
