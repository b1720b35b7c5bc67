package io.highwater.outbox.internal.scheduling;

import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.END;
import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.eachColumn;

import io.highwater.outbox.internal.schema.Tables;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Moves due messages into the outbox. Each move is a single SQL statement, so it is atomic, and an instance that is
/// killed or frozen holds no lock afterwards.
///
/// Thread-safety: any thread.
public final class DueMessageMover {
    /// The size limit of a batch. The message that crosses the limit is the last one included.
    private static final int MAX_BATCH_BYTES = 4 * 1024 * 1024;

    private static final String MOVE = """
        WITH locked AS MATERIALIZED (
            SELECT *, octet_length(payload) + coalesce(octet_length(headers), 0) AS bytes
            FROM outbox_scheduled_message WHERE %%s FOR UPDATE SKIP LOCKED),
        sized AS (
            SELECT *, sum(bytes) OVER (ORDER BY due_at, appended_at ROWS UNBOUNDED PRECEDING) - bytes AS bytes_before
            FROM locked),
        batch AS (SELECT * FROM sized WHERE bytes_before < %1$s),
        unnamed AS (
            DELETE FROM outbox_scheduled_message
            WHERE row_id = ANY (ARRAY(SELECT row_id FROM batch WHERE name IS NULL))),
        named AS (
            UPDATE outbox_scheduled_message SET state = 'SENT', %2$s
            WHERE row_id = ANY (ARRAY(SELECT row_id FROM batch WHERE name IS NOT NULL)))
        INSERT INTO outbox_event (id, source, %3$s) SELECT id, source, %3$s FROM batch ORDER BY due_at, appended_at\
        """.formatted(MAX_BATCH_BYTES, END, eachColumn("%s"));

    /// The pollers' advisory lock ("hwsm" in ASCII), because concurrent moves could commit out of order.
    private static final String LOCK = "x'6877736d'::int, 'outbox_scheduled_message'::regclass::oid::int";

    private static final String IF_LOCK_IS_FREE = "(SELECT pg_try_advisory_xact_lock(" + LOCK + ")) AND ";
    private static final String ONCE_LOCK_IS_FREE = "(SELECT pg_advisory_xact_lock(" + LOCK + ") IS NOT NULL) AND ";

    /// With `now()`, unlike `clock_timestamp()`, the index scan ends at the first message that is not due.
    private static final String IS_DUE = "state = 'WAITING' AND due_at <= now()";

    /// The limit is appended as a literal, because PostgreSQL would plan a parameter as a tenth of the rows.
    private static final String NEXT_BATCH = IS_DUE + " AND retry_at IS NULL ORDER BY due_at, appended_at LIMIT ";

    /// Selects one due row by `clock_timestamp()`, because `now()` precedes the `append` in the caller's
    /// transaction. A condition on `state` could make PostgreSQL scan the index of all waiting messages.
    private static final String ONE = "row_id = ? AND ended_at IS NULL AND due_at <= clock_timestamp()";

    private final JdbcClient jdbc;
    private final Tables tables;

    public DueMessageMover(JdbcClient jdbc, Tables tables) {
        this.jdbc = jdbc;
        this.tables = tables;
    }

    /// Moves a message that is already due when the caller's transaction appends it.
    public void moveAtOnce(long rowId) {
        jdbc.sql(tables.in(MOVE.formatted(ONE))).param(rowId).update();
    }

    /// Moves the most overdue messages, except postponed ones, and returns their number. Moves none while another
    /// instance holds the lock.
    int moveBatch(int size) {
        return jdbc.sql(tables.in(MOVE.formatted(IF_LOCK_IS_FREE + NEXT_BATCH + size)))
                .update();
    }

    /// Moves one message, unless it is no longer due or another transaction has locked it.
    void moveOne(long rowId) {
        jdbc.sql(tables.in(MOVE.formatted(ONCE_LOCK_IS_FREE + ONE)))
                .param(rowId)
                .update();
    }

    /// Returns the ids of the rows that [#moveBatch] would move.
    List<Long> nextBatch(int size) {
        return rowIds(NEXT_BATCH + size);
    }

    /// Returns the ids of the postponed rows whose retry time has come.
    List<Long> nextRetries(int size) {
        return rowIds("retry_at <= now() ORDER BY retry_at LIMIT " + size);
    }

    private List<Long> rowIds(String condition) {
        return jdbc.sql(tables.in("SELECT row_id FROM outbox_scheduled_message WHERE " + condition))
                .query((row, number) -> row.getLong(1))
                .list();
    }

    /// Excludes a due message from the batches, to be retried individually in a minute.
    void postpone(long rowId, String error) {
        jdbc.sql(tables.in("""
            UPDATE outbox_scheduled_message SET retry_at = now() + interval '1 minute', error = ?
            WHERE row_id = (SELECT row_id FROM outbox_scheduled_message WHERE %s FOR UPDATE SKIP LOCKED)\
            """.formatted(ONE))).params(error, rowId).update();
    }

    /// Returns how long the oldest due message has been due, or empty if none is due.
    Optional<Duration> overdue() {
        return jdbc.sql(tables.in("""
            SELECT (extract(epoch FROM now() - due_at) * 1000)::bigint
            FROM outbox_scheduled_message WHERE %s ORDER BY due_at LIMIT 1\
            """.formatted(IS_DUE)))
                .query(Long.class)
                .optional()
                .map(Duration::ofMillis);
    }
}
