package io.highwater.order.idempotency;

import io.highwater.outbox.housekeeping.Expiry;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Configures when the hourly clean-up deletes idempotency keys. A request repeated after that is treated as new.
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(KeyRetentionConfiguration.Settings.class)
class KeyRetentionConfiguration {
    private static final String DELETE_SOME = """
        DELETE FROM idempotency_key WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM idempotency_key WHERE created_at < :before
            ORDER BY created_at LIMIT :limit FOR UPDATE SKIP LOCKED))\
        """;

    /// @param keep how long a repeated request is recognised; 0 is forever
    @ConfigurationProperties("highwater.order.idempotency-key")
    record Settings(@DefaultValue("7d") Duration keep) {}

    @Bean
    Expiry idempotencyKeyExpiry(JdbcClient jdbc, Clock clock, Settings settings) {
        return new Expiry(
                "idempotency keys",
                settings.keep(),
                clock,
                (before, limit) -> jdbc.sql(DELETE_SOME)
                        .param("before", before.atOffset(ZoneOffset.UTC))
                        .param("limit", limit)
                        .update());
    }
}
