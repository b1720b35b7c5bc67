package io.highwater.outbox.internal.scheduling;

import static io.highwater.outbox.internal.scheduling.DeclaredSchedules.IS_SENT_HERE;
import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.OF_TENANT;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Finds the messages that are due and not yet sent, and postpones those that the outbox table refuses.
///
/// Thread-safety: any thread.
final class OverdueMessages {
    /// With `now()`, unlike `clock_timestamp()`, each index scan ends at the first message that is not due.
    private static final String OLDEST = """
        SELECT (extract(epoch FROM now() - due_at) * 1000)::bigint,
            format('%%s (id %%s)', coalesce(name, type), row_id) || coalesce(': ' || error, '')
        FROM (VALUES ('WAITING'), ('RECURRING')) AS wanted, LATERAL (
            SELECT * FROM outbox_scheduled_message
            WHERE ended_at IS NULL AND state = wanted.column1 AND due_at <= now() AND %s /*[AND tenant = :tenant]*/
          ORDER BY due_at, row_id LIMIT 1) AS oldest
        ORDER BY due_at LIMIT 1\
        """.formatted(IS_SENT_HERE);

    private final ScheduledMessageTable table;
    private final DeclaredSchedules declared;

    /// @param message the name or type, the id, and the reason if the outbox table has refused it
    record Overdue(Duration time, String message) {
        static final Overdue NOTHING = new Overdue(Duration.ZERO, "");
    }

    OverdueMessages(ScheduledMessageTable table, DeclaredSchedules declared) {
        this.table = table;
        this.declared = declared;
    }

    /// Returns those of one database's tenants that have a due message. The `LIMIT` forces one lookup for each.
    List<String> tenantsAmong(List<String> tenants) {
        return table.sql("""
            SELECT DISTINCT id FROM unnest(:ids::text[]) AS listed (id), (VALUES ('WAITING'), ('RECURRING')) AS wanted, LATERAL (
              SELECT FROM outbox_scheduled_message
              WHERE ended_at IS NULL AND tenant = listed.id AND state = wanted.column1 AND due_at <= now()
              ORDER BY due_at LIMIT 1) AS due\
            """)
                .param("ids", tenants.toArray(String[]::new))
                .query((row, _) -> row.getString(1))
                .list();
    }

    /// Returns the message that has been due for longest, or empty if none is due.
    Optional<Overdue> oldest() {
        return table.sql(OLDEST)
                .param("declared", declared.names())
                .query((row, _) -> new Overdue(Duration.ofMillis(row.getLong(1)), row.getString(2)))
                .optional();
    }

    /// Returns the ids of the postponed rows whose retry time has come.
    List<Long> nextRetries(int size) {
        return table.sql(
                        "SELECT row_id FROM outbox_scheduled_message WHERE retry_at <= now() AND %s %s ORDER BY retry_at LIMIT %s"
                                .formatted(IS_SENT_HERE, OF_TENANT, size))
                .param("declared", declared.names())
                .query((row, _) -> row.getLong(1))
                .list();
    }

    /// Excludes a due message from the batches, to be retried individually in a minute.
    void postpone(long rowId, String error) {
        table.sql("""
            UPDATE outbox_scheduled_message SET retry_at = now() + interval '1 minute', error = ?
            WHERE row_id = (SELECT row_id FROM outbox_scheduled_message
                WHERE row_id = ? AND state || '' IN ('WAITING', 'RECURRING') AND due_at <= now()
                FOR UPDATE SKIP LOCKED)\
            """).params(error, rowId).update();
    }
}
