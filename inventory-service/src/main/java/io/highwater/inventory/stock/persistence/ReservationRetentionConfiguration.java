package io.highwater.inventory.stock.persistence;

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

/// Configures the retention of finished reservations for the hourly clean-up. Deleting them does not change the stock.
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ReservationRetentionConfiguration.Settings.class)
public class ReservationRetentionConfiguration {
    private static final String DELETE_SOME = """
        WITH old AS MATERIALIZED (
            SELECT saga_id FROM reservation
            WHERE saga_id < :firstKept AND changed_at < :before AND state <> 'RESERVED'
            ORDER BY saga_id LIMIT :limit FOR UPDATE SKIP LOCKED),
        lines AS (DELETE FROM reservation_line WHERE saga_id = ANY (ARRAY(SELECT saga_id FROM old)))
        DELETE FROM reservation WHERE saga_id = ANY (ARRAY(SELECT saga_id FROM old))\
        """;

    /// @param keep how long a finished reservation is stored; 0 is forever
    @ConfigurationProperties("highwater.inventory")
    public record Settings(@DefaultValue("0") Duration keep) {
        public Settings {
            Expiry.requireLongerThanInbox("highwater.inventory.keep", keep);
        }
    }

    @Bean
    public Expiry reservationExpiry(JdbcClient jdbc, Clock clock, Settings settings) {
        return new Expiry(
                "reservations",
                settings.keep(),
                clock,
                (before, limit) -> jdbc.sql(DELETE_SOME)
                        .param("firstKept", UuidV7.firstAt(before))
                        .param("before", before.atOffset(ZoneOffset.UTC))
                        .param("limit", limit)
                        .update());
    }
}
