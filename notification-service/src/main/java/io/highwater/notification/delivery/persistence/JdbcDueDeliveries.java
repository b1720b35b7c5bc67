package io.highwater.notification.delivery.persistence;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.delivery.DeliveryStatus;
import io.highwater.notification.delivery.DueDeliveries;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads the first entry of each channel from the index `delivery_due`.
@Repository
class JdbcDueDeliveries implements DueDeliveries {
    private static final String[] CHANNELS =
            Stream.of(Channel.values()).map(Channel::name).toArray(String[]::new);

    private final JdbcClient jdbc;

    JdbcDueDeliveries(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public boolean exist(DeliveryStatus status, Instant time) {
        return jdbc.sql("""
            SELECT EXISTS (SELECT FROM unnest(?) AS line (channel) WHERE ? >= (
                SELECT due_at FROM delivery WHERE channel = line.channel AND if_open(status, status) = ?
                ORDER BY due_at LIMIT 1))
                OR current_setting('transaction_read_only') = 'on'\
            """)
                .params(CHANNELS, time.atOffset(ZoneOffset.UTC), status.name())
                .query(Boolean.class)
                .single();
    }
}
