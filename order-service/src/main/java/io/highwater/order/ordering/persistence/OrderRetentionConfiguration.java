package io.highwater.order.ordering.persistence;

import io.highwater.outbox.UuidV7;
import io.highwater.outbox.housekeeping.Expiry;
import java.time.Clock;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Configures the retention of finished orders for the hourly clean-up.
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(OrderRetentionConfiguration.Settings.class)
public class OrderRetentionConfiguration {
    private static final String DELETE_SOME = """
        WITH old AS MATERIALIZED (
            SELECT id FROM orders WHERE id < :firstKept AND status NOT IN ('PENDING', 'CONFIRMED', 'RETURNING')
            ORDER BY id LIMIT :limit FOR UPDATE SKIP LOCKED),
        lines AS (DELETE FROM order_line WHERE order_id = ANY (ARRAY(SELECT id FROM old))),
        history AS (DELETE FROM order_history WHERE order_id = ANY (ARRAY(SELECT id FROM old)))
        DELETE FROM orders WHERE id = ANY (ARRAY(SELECT id FROM old))\
        """;

    /// @param keep how long an order is stored; 0 is forever
    @ConfigurationProperties("highwater.order")
    public record Settings(@DefaultValue("0") Duration keep) {
        public Settings {
            Expiry.requireLongerThanInbox("highwater.order.keep", keep);
        }
    }

    @Bean
    public Expiry orderExpiry(JdbcClient jdbc, Clock clock, Settings settings) {
        return new Expiry(
                "orders",
                settings.keep(),
                clock,
                (before, limit) -> jdbc.sql(DELETE_SOME)
                        .param("firstKept", UuidV7.firstAt(before))
                        .param("limit", limit)
                        .update());
    }
}
