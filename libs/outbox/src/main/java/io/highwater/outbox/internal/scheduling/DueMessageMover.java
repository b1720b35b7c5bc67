package io.highwater.outbox.internal.scheduling;

import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.END;
import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.eachColumn;

import java.util.List;

/// Moves the due messages that are sent once.
///
/// Thread-safety: any thread.
final class DueMessageMover implements Mover {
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

    /// With `now()`, unlike `clock_timestamp()`, the index scan ends at the first message that is not due. The limit
    /// is appended as a literal, because PostgreSQL would plan a parameter as a tenth of the rows.
    private static final String NEXT_BATCH =
            "state = 'WAITING' AND due_at <= now() AND retry_at IS NULL /*[AND tenant = :tenant AND ended_at IS NULL]*/ ORDER BY due_at, appended_at LIMIT ";

    /// Selects one due row by `clock_timestamp()`, because `now()` precedes the `append` in the caller's
    /// transaction. A plain comparison of `state` could make PostgreSQL scan the index of all waiting messages.
    private static final String ONE = "row_id = ? AND state || '' = 'WAITING' AND due_at <= clock_timestamp()";

    private final ScheduledMessageTable table;

    DueMessageMover(ScheduledMessageTable table) {
        this.table = table;
    }

    /// Moves a message that the caller's transaction has made due.
    void moveAtOnce(long rowId) {
        table.sql(MOVE.formatted(ONE)).param(rowId).update();
    }

    /// Moves none while another instance holds the lock.
    @Override
    public boolean moveBatch(int size) {
        return table.sql(MOVE.formatted(IF_LOCK_IS_FREE + NEXT_BATCH + size)).update() > 0;
    }

    @Override
    public List<Long> nextBatch(int size) {
        return table.sql("SELECT row_id FROM outbox_scheduled_message WHERE " + NEXT_BATCH + size)
                .query((row, _) -> row.getLong(1))
                .list();
    }

    @Override
    public void moveOne(long rowId) {
        table.sql(MOVE.formatted(ONCE_LOCK_IS_FREE + ONE)).param(rowId).update();
    }
}
