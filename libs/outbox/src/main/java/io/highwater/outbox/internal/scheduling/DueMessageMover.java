package io.highwater.outbox.internal.scheduling;

import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.END;
import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.eachColumn;

import io.highwater.outbox.schema.Tables;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Moves due messages into the outbox. A move is one statement inside the database, so it happens whole or not at all,
/// and an instance that is killed or frozen holds no lock afterwards.
///
/// Thread-safety: any thread.
public final class DueMessageMover {
    /// Bounds a transaction of large messages. The message that crosses it is the last.
    private static final int MAX_BATCH_BYTES = 4 * 1024 * 1024;

    private static final String MOVE = """
        WITH locked AS MATERIALIZED (
            SELECT *, octet_length(payload) + coalesce(octet_length(headers), 0) AS bytes
            FROM outbox_scheduled WHERE %%s FOR UPDATE SKIP LOCKED),
        sized AS (
            SELECT *, sum(bytes) OVER (ORDER BY due_at, appended_at ROWS UNBOUNDED PRECEDING) - bytes AS bytes_before
            FROM locked),
        batch AS (SELECT * FROM sized WHERE bytes_before < %1$s),
        unnamed AS (
            DELETE FROM outbox_scheduled WHERE row_id = ANY (ARRAY(SELECT row_id FROM batch WHERE name IS NULL))),
        named AS (
            UPDATE outbox_scheduled SET state = 'SENT', %2$s
            WHERE row_id = ANY (ARRAY(SELECT row_id FROM batch WHERE name IS NOT NULL)))
        INSERT INTO outbox_event (id, source, %3$s) SELECT id, source, %3$s FROM batch ORDER BY due_at, appended_at\
        """.formatted(MAX_BATCH_BYTES, END, eachColumn("%s"));

    /// Two batches at a time could commit out of order. The lock's first key is our own ("hwsm" in ASCII).
    private static final String IS_ONLY_BATCH =
            "(SELECT pg_try_advisory_xact_lock(x'6877736d'::int, 'outbox_scheduled'::regclass::oid::int))";

    /// With `now()`, unlike `clock_timestamp()`, the index scan ends at the first message that is not due.
    private static final String IS_DUE = "state = 'WAITING' AND due_at <= now()";

    /// The limit is part of the text, because PostgreSQL would plan a parameter as a tenth of the rows.
    private static final String NEXT_BATCH =
            IS_DUE + " AND (retry_at IS NULL OR retry_at <= now()) ORDER BY due_at, appended_at LIMIT ";

    /// In the caller's transaction, `now()` is earlier than the `append`.
    private static final String ONE = "row_id = ? AND state = 'WAITING' AND due_at <= clock_timestamp()";

    private final JdbcClient jdbc;
    private final Tables tables;

    public DueMessageMover(JdbcClient jdbc, Tables tables) {
        this.jdbc = jdbc;
        this.tables = tables;
    }

    /// Does nothing unless the message is due.
    public void move(long rowId) {
        jdbc.sql(tables.in(MOVE.formatted(ONE))).param(rowId).update();
    }

    /// Moves the messages that have been due the longest, and returns how many: none while another instance is at it.
    int moveBatch(int size) {
        return jdbc.sql(tables.in(MOVE.formatted(IS_ONLY_BATCH + " AND " + NEXT_BATCH + size)))
                .update();
    }

    /// The rows that [#moveBatch] would take.
    List<Long> nextBatch(int size) {
        return jdbc.sql(tables.in("SELECT row_id FROM outbox_scheduled WHERE " + NEXT_BATCH + size))
                .query((row, number) -> row.getLong(1))
                .list();
    }

    /// Leaves a due message out of the batches of the next minute.
    void postpone(long rowId, String error) {
        jdbc.sql(tables.in("""
            UPDATE outbox_scheduled SET retry_at = now() + interval '1 minute', error = ?
            WHERE row_id = (SELECT row_id FROM outbox_scheduled WHERE %s FOR UPDATE SKIP LOCKED)\
            """.formatted(ONE))).params(error, rowId).update();
    }

    /// How long the oldest due message has been due; empty without one.
    Optional<Duration> overdue() {
        return jdbc.sql(tables.in("""
            SELECT (extract(epoch FROM now() - due_at) * 1000)::bigint
            FROM outbox_scheduled WHERE %s ORDER BY due_at LIMIT 1\
            """.formatted(IS_DUE)))
                .query(Long.class)
                .optional()
                .map(Duration::ofMillis);
    }
}
