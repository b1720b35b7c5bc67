package io.highwater.outbox.internal.scheduling;

import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.END;
import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.eachColumn;

import io.highwater.outbox.internal.row.Column;
import io.highwater.outbox.internal.row.Row;
import io.highwater.outbox.internal.schema.Tables;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Stores, replaces and cancels scheduled messages in the caller's transaction. A change locks the named row until the
/// commit, and [DueMessageMover] moves only rows that it can lock, so exactly one of them wins a race for a message.
///
/// Thread-safety: any thread.
public final class ScheduledMessageStore {
    /// Upserts a message by name. `greatest` ignores whichever of the time and the delay is null.
    private static final String SAVE =
            """
        INSERT INTO outbox_scheduled_message AS stored (name, due_at, id, source, %s)
        VALUES (:name,
            greatest(clock_timestamp(), :time::timestamptz, clock_timestamp() + :micros * interval '1 microsecond'),
            :id::uuid, :source, %s)
        ON CONFLICT (name) DO UPDATE SET
            previous_state = stored.state, state = 'WAITING', ended_at = NULL, retry_at = NULL, error = NULL,
            due_at = excluded.due_at, appended_at = excluded.appended_at, id = excluded.id, source = excluded.source, %s
        RETURNING row_id, due_at, due_at <= clock_timestamp() AS is_due, previous_state\
        """.formatted(eachColumn("%s"), eachColumn(":%s"), eachColumn("%1$s = excluded.%1$s"));

    private static final String LOCK = "SELECT state FROM outbox_scheduled_message WHERE name = ? FOR UPDATE";
    private static final String CANCEL =
            "UPDATE outbox_scheduled_message SET state = 'CANCELLED', " + END + " WHERE name = ?";
    private static final String DELETE_ENDED = """
        DELETE FROM outbox_scheduled_message WHERE row_id = ANY (ARRAY(
            SELECT row_id FROM outbox_scheduled_message
            WHERE ended_at < ? ORDER BY ended_at LIMIT ? FOR UPDATE SKIP LOCKED))\
        """;

    private final JdbcClient jdbc;
    private final String save;
    private final String lock;
    private final String cancel;
    private final String deleteEnded;

    /// A message is `WAITING` until it is `SENT`, which means moved into the outbox, or `CANCELLED`.
    public enum State {
        WAITING,
        SENT,
        CANCELLED
    }

    /// @param previous the prior state of the message with the same name; empty if there was none
    public record Saved(long rowId, Instant dueAt, boolean isDue, Optional<State> previous) {}

    public ScheduledMessageStore(JdbcClient jdbc, Tables tables) {
        this.jdbc = jdbc;
        this.save = tables.in(SAVE);
        this.lock = tables.in(LOCK);
        this.cancel = tables.in(CANCEL);
        this.deleteEnded = tables.in(DELETE_ENDED);
    }

    /// Stores a message, replacing any with the same name. Either `time` or `delay` is null.
    public Saved save(Row row, String source, @Nullable String name, @Nullable Instant time, @Nullable Duration delay) {
        var statement = jdbc.sql(save)
                .param("name", name, Types.VARCHAR)
                .param("time", time == null ? null : timestampOf(time), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("micros", delay == null ? null : microsOf(delay), Types.BIGINT)
                .param("id", row.id())
                .param("source", source);
        for (var column : Column.ALL) {
            statement = statement.param(column.name(), column.value().apply(row), Types.VARCHAR);
        }
        return statement.query((saved, number) -> savedOf(saved)).single();
    }

    /// Cancels the message if it is waiting, and returns its prior state.
    public Optional<State> cancel(String name) {
        var found = jdbc.sql(lock).param(name).query(String.class).optional().map(State::valueOf);
        if (found.equals(Optional.of(State.WAITING))) {
            jdbc.sql(cancel).param(name).update();
        }
        return found;
    }

    /// Deletes the rows of named messages that were sent or cancelled before `time`, and returns their number.
    int deleteEndedBefore(Instant time, int limit) {
        return jdbc.sql(deleteEnded).params(timestampOf(time), limit).update();
    }

    /// Clamps to the epoch, because an `Instant` can be earlier than any PostgreSQL timestamp.
    private static OffsetDateTime timestampOf(Instant time) {
        return (time.isBefore(Instant.EPOCH) ? Instant.EPOCH : time).atOffset(ZoneOffset.UTC);
    }

    private static long microsOf(Duration delay) {
        return Math.max(0, TimeUnit.MICROSECONDS.convert(delay));
    }

    private static Saved savedOf(ResultSet row) throws SQLException {
        return new Saved(
                row.getLong("row_id"),
                row.getObject("due_at", OffsetDateTime.class).toInstant(),
                row.getBoolean("is_due"),
                Optional.ofNullable(row.getString("previous_state")).map(State::valueOf));
    }
}
