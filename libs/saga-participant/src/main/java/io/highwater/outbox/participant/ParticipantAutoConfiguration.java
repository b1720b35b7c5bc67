package io.highwater.outbox.participant;

import io.highwater.listeners.internal.handle.Participant;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.internal.erasure.Eraser;
import io.highwater.outbox.internal.schema.Catalog;
import io.highwater.outbox.internal.schema.SagaStepTable;
import io.highwater.outbox.internal.schema.Schema;
import io.highwater.outbox.internal.schema.Schemas;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.DatabaseSetup;
import io.highwater.outbox.internal.transaction.AutoCommit;
import io.highwater.outbox.internal.transaction.TransactionHeartbeat;
import java.time.Clock;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/// Auto-configures the [SagaSteps] bean, its table, and the deletion of expired steps.
@AutoConfiguration(after = JdbcOutboxAutoConfiguration.class)
@ConditionalOnBean(Schemas.class)
@ConditionalOnMissingBean(SagaSteps.class)
@EnableConfigurationProperties(SagaStepSettings.class)
public final class ParticipantAutoConfiguration {
    ParticipantAutoConfiguration() {}

    @Bean
    Schema highwaterSagaStepSchema(Tables tables) {
        return SagaStepTable.SCHEMA.forTenants(
                tables, "io/highwater/outbox/schema/saga-step-tenants.sql", "a unique key (saga_id, step, tenant)");
    }

    @Bean
    DatabaseSetup highwaterSagaStepCheck(DataSource dataSource, Tables tables) {
        var catalog = new Catalog(JdbcClient.create(dataSource), tables);
        return () -> {
            if (catalog.versionOf(SagaStepTable.SCHEMA) > 0) {
                catalog.requireTenantRows("saga_step", "done_at > now() - interval '14 days'");
            }
        };
    }

    @Bean
    StepAttempts highwaterStepAttempts(DataSource dataSource, Tables tables, SagaStepSettings settings) {
        return new StepAttempts(JdbcClient.create(dataSource), tables, settings.callLease());
    }

    @Bean
    RunningCalls highwaterRunningCalls(StepAttempts attempts, PlatformTransactionManager transactions) {
        return new RunningCalls(attempts, newTransactions(transactions));
    }

    @Bean
    SagaSteps highwaterSagaSteps(
            StepAttempts attempts,
            RunningCalls calls,
            Outbox outbox,
            PlatformTransactionManager transactions,
            ObjectProvider<JsonMapper> json,
            ObjectProvider<Clock> clock) {
        var replies = new StepReplies(
                attempts.jdbc(),
                attempts.tables(),
                outbox,
                json.getIfUnique(JsonMapper::shared),
                clock.getIfUnique(Clock::systemUTC));
        return new SagaSteps(replies, attempts, calls, newTransactions(transactions));
    }

    static TransactionTemplate newTransactions(PlatformTransactionManager manager) {
        var template = new TransactionTemplate(manager);
        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        template.setName(TransactionHeartbeat.LIBRARY_TRANSACTION);
        return template;
    }

    @Bean
    Participant highwaterStoredSteps(DataSource dataSource, Tables tables, Outbox outbox) {
        return new StoredSteps(JdbcClient.create(dataSource), tables, outbox);
    }

    @Bean
    @Order(Eraser.TABLES)
    Eraser highwaterReplyEraser(DataSource dataSource, Tables tables) {
        return new ReplyEraser(JdbcClient.create(dataSource), tables, new AutoCommit(dataSource));
    }

    @Bean
    Expiry highwaterSagaStepExpiry(
            DataSource dataSource, Tables tables, SagaStepSettings settings, ObjectProvider<Clock> clock) {
        return StepReplies.expiry(
                JdbcClient.create(dataSource), tables, settings.keep(), clock.getIfUnique(Clock::systemUTC));
    }
}
