package io.highwater.outbox.internal.erasure;

import io.highwater.outbox.internal.housekeeping.OutboxDays;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.tenant.Tenants;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.json.JsonMapper;

/// Deletes the outbox rows that the relay has confirmed. The others stay, because a backfill may need them.
record OutboxEraser(JdbcClient jdbc, Tables tables, OutboxDays days, TransactionOperations autoCommit)
        implements Eraser {
    private static final Duration FOR_THE_RELAY = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(50);

    /// Finds the tenant's header as text, because a column of that name may be the application's own, and no JSON.
    private static final String FIND = """
        SELECT to_json(created_at) #>> '{}' AS created_at, id::text, coalesce(topic, binary_topic) AS topic
        FROM outbox_event WHERE %s /*[AND strpos(headers, :header) > 0]*/\
        """.formatted(HAS_KEY);

    private record Found(String createdAt, String id, String topic) {}

    @Override
    public void erase(Set<String> keys, Findings findings) {
        var header = "\"%s\":%s"
                .formatted(
                        Tenants.HEADER,
                        JsonMapper.shared().writeValueAsString(tables.tenant().get()));
        var rows = tables.sql(jdbc, FIND)
                .param("keys", keys.toArray(String[]::new))
                .param("header", header)
                .query((row, _) -> new Found(row.getString(1), row.getString(2), row.getString(3)))
                .list();
        rows.forEach(row -> findings.inTopic(row.topic(), null, "its retention"));
        var areSent = rows.isEmpty() || awaitRelay();
        findings.erased("outbox rows", areSent && !rows.isEmpty() ? autoCommit.execute(_ -> delete(rows)) : 0);
        if (!areSent) {
            findings.postponed(
                    "%s outbox rows that the relay has not confirmed".formatted(rows.size()),
                    "a repetition while the relay runs");
        }
    }

    /// Writes a heartbeat like the relay's own, which an idle relay confirms at once, and with it all earlier commits.
    private boolean awaitRelay() {
        if (!days.hasRelayConfirmed("0/0")) {
            return false;
        }
        var lsn = autoCommit.execute(
                _ -> jdbc.sql("SELECT pg_logical_emit_message(true, 'highwater.heartbeat', '')::text")
                        .query(String.class)
                        .single());
        var endNs = System.nanoTime() + FOR_THE_RELAY.toNanos();
        while (!days.hasRelayConfirmed(lsn)) {
            if (System.nanoTime() - endNs >= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return true;
    }

    private int delete(List<Found> rows) {
        return jdbc.sql(tables.in("""
            DELETE FROM outbox_event
            WHERE (created_at, id) IN (SELECT * FROM unnest(:times::timestamptz[], :ids::uuid[]))\
            """))
                .param("times", rows.stream().map(Found::createdAt).toArray(String[]::new))
                .param("ids", rows.stream().map(Found::id).toArray(String[]::new))
                .update();
    }
}
