package io.highwater.examples.tracking;

import io.highwater.outbox.consume.annotation.RecordMapping;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.stereotype.Component;

/// Keeps a copy of another team's depots. A tombstone deletes a depot.
@Component
class DepotListener {
    private final JdbcClient jdbc;

    DepotListener(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    record Depot(String city) {}

    @KafkaListener(groupId = "tracking-depots", topics = "depots")
    @RecordMapping
    void on(@Header(KafkaHeaders.RECEIVED_KEY) String code, @Payload(required = false) @Nullable Depot depot) {
        if (depot == null) {
            jdbc.sql("DELETE FROM depot WHERE code = ?").param(code).update();
        } else {
            jdbc.sql(
                            "INSERT INTO depot (code, city) VALUES (?, ?) ON CONFLICT (code) DO UPDATE SET city = excluded.city")
                    .params(code, depot.city())
                    .update();
        }
    }
}
