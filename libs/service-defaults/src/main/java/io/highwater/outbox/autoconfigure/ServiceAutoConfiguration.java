package io.highwater.outbox.autoconfigure;

import java.time.Clock;
import java.time.Duration;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;

/// Auto-configures a clock, scheduling, and a Flyway migration that waits for the database.
@AutoConfiguration(beforeName = "org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration")
@EnableScheduling
@Import(OutboxMigrationConfiguration.class)
public final class ServiceAutoConfiguration {
    ServiceAutoConfiguration() {}

    /// Ticks in microseconds, the database's precision, so that a stored time reads back unchanged.
    @Bean
    @ConditionalOnMissingBean
    Clock clock() {
        return Clock.tick(Clock.systemUTC(), Duration.ofNanos(1_000));
    }

    /// Waits for the database instead of failing if it is not available yet.
    @Bean
    @ConditionalOnMissingBean
    FlywayMigrationStrategy patientMigration(DataSource database, Environment environment) {
        return new RetryingMigrationStrategy(database, environment.getRequiredProperty("spring.datasource.url"));
    }
}
