package io.highwater.payment.credit.persistence;

import io.highwater.outbox.UuidV7;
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

/// Configures the retention of finished payments for the hourly clean-up. Deleting them does not change the credit.
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(PaymentRetentionConfiguration.Settings.class)
public class PaymentRetentionConfiguration {
    private static final String DELETE_SOME = """
        DELETE FROM payment WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM payment WHERE saga_id < :firstKept AND changed_at < :before AND state <> 'AUTHORIZED'
            ORDER BY saga_id LIMIT :limit FOR UPDATE SKIP LOCKED))\
        """;

    /// @param keep how long a finished payment is stored; 0 is forever
    @ConfigurationProperties("highwater.payment")
    public record Settings(@DefaultValue("0") Duration keep) {
        public Settings {
            Expiry.requireLongerThanInbox("highwater.payment.keep", keep);
        }
    }

    @Bean
    public Expiry paymentExpiry(JdbcClient jdbc, Clock clock, Settings settings) {
        return new Expiry(
                "payments",
                settings.keep(),
                clock,
                (before, limit) -> jdbc.sql(DELETE_SOME)
                        .param("firstKept", UuidV7.firstAt(before))
                        .param("before", before.atOffset(ZoneOffset.UTC))
                        .param("limit", limit)
                        .update());
    }
}
