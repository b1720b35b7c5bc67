package io.highwater.starter;

import io.highwater.listeners.ListenersAutoConfiguration;
import io.highwater.listeners.internal.retry.DeliveryFailures;
import io.highwater.outbox.internal.scheduling.ScheduledMessageTable;
import io.highwater.outbox.internal.schema.Schema;
import io.highwater.outbox.internal.schema.Schemas;
import io.highwater.outbox.internal.tenant.CurrentTenant;
import io.highwater.outbox.internal.testing.SchemaSetup;
import io.highwater.outbox.schema.SetupException;
import java.util.List;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.CommonErrorHandler;

/// Gives untyped listeners a dead letter topic. Spring Boot sets the error handler on its container factory.
@AutoConfiguration(after = ListenersAutoConfiguration.class)
@ConditionalOnBean(DeliveryFailures.class)
public final class StarterAutoConfiguration {
    StarterAutoConfiguration() {}

    @Bean(DeliveryFailures.UNTYPED_ERROR_HANDLER)
    @ConditionalOnMissingBean
    CommonErrorHandler highwaterUntypedErrorHandler(DeliveryFailures failures, KafkaTemplate<?, ?> deadLetters) {
        return failures.untypedErrorHandler(deadLetters);
    }

    @Bean
    InitializingBean highwaterErrorHandlerCheck(ObjectProvider<CommonErrorHandler> handlers) {
        return () -> {
            if (handlers.getIfUnique() == null) {
                throw new SetupException("Spring Boot uses none of several CommonErrorHandler beans, so untyped"
                        + " listeners would drop what fails: mark one as @Primary, or declare those of other"
                        + " factories with @Bean(defaultCandidate = false).");
            }
        };
    }

    /// Checks the tables that the service's Flyway has made, because the mode `none` leaves them unchecked.
    @Bean
    @ConditionalOnBooleanProperty(name = "spring.flyway.enabled", matchIfMissing = true)
    InitializingBean highwaterTablesCheck(
            Schemas schemas,
            SchemaSetup setup,
            List<Schema> declared,
            ScheduledMessageTable scheduled,
            CurrentTenant tenant) {
        return () -> {
            if (!setup.isTestWithoutPostgres() && !tenant.hasTenants()) {
                declared.stream()
                        .filter(schema -> schemas.versionOf(schema) > 0)
                        .forEach(schema -> {
                            schemas.requireFirstOnPath(schema);
                            schemas.validate(schema);
                        });
                scheduled.validate();
            }
        };
    }
}
