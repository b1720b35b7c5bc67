package io.highwater.outbox.autoconfigure;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Registers the Flyway callback. It is separate from [ServiceAutoConfiguration], because test slices need it too.
@Configuration(proxyBeanMethods = false)
final class OutboxMigrationConfiguration {
    @Bean
    OutboxMigrationCallback highwaterOutboxMigrationCallback() {
        return new OutboxMigrationCallback();
    }
}
