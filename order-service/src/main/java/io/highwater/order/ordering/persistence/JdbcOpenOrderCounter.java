package io.highwater.order.ordering.persistence;

import io.highwater.order.admission.OpenOrderCounter;
import io.highwater.outbox.UuidV7;
import java.time.Instant;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Counts open orders with two range scans of the index `orders_in_status`. Order ids begin with a timestamp.
@Component
class JdbcOpenOrderCounter implements OpenOrderCounter {
    private final JdbcClient jdbc;

    JdbcOpenOrderCounter(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public long countPlacedSince(Instant time) {
        return jdbc.sql("SELECT count(*) FROM orders WHERE status IN ('PENDING', 'CONFIRMED') AND id >= ?")
                .param(UuidV7.firstAt(time))
                .query(Long.class)
                .single();
    }
}
