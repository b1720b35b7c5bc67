package io.highwater.outbox.internal.scheduling;

import static io.highwater.outbox.internal.scheduling.DeclaredSchedules.IS_SENT_HERE;
import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.ADVANCED;
import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.END;
import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.OF_TENANT;
import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.eachColumn;

import io.highwater.outbox.CancelResult;
import io.highwater.outbox.Schedule;
import io.highwater.outbox.ScheduleResult;
import io.highwater.outbox.internal.row.Column;
import io.highwater.outbox.internal.row.Row;
import io.highwater.outbox.internal.tenant.Placement;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Stores, replaces and cancels scheduled messages in the caller's transaction. A change locks the named row until the
/// commit, and [DueMessageMover] moves only rows that it can lock, so exactly one of them wins a race for a message.
///
/// Thread-safety: any thread.
public final class ScheduledMessageStore {
    /// Upserts a message by name. `greatest` ignores whichever of the time and the delay is null. A schedule with the
    /// same recurrence keeps its place, and one that was paused stays so.
    private static final String SAVE = """
        INSERT INTO outbox_scheduled_message AS stored
            (name, state, recurrence, missed, declared, due_at, id, source, %1$s /*[, tenant]*/)
        VALUES (:name, :state, :recurrence, :missed, :declared,
            coalesce(:first::timestamptz,
                greatest(clock_timestamp(), :time::timestamptz, clock_timestamp() + :micros * interval '1 microsecond')),
            :id::uuid, :source, %2$s /*[, :tenant]*/)
        ON CONFLICT (name /*[, tenant]*/) DO UPDATE SET
            previous_state = stored.state, ended_at = NULL, retry_at = NULL, error = NULL,
            state = CASE WHEN stored.recurrence IS NOT NULL AND excluded.recurrence IS NOT NULL
                THEN stored.state ELSE excluded.state END,
            due_at = CASE WHEN %4$s THEN stored.due_at ELSE excluded.due_at END,
            id = CASE WHEN %4$s THEN stored.id ELSE excluded.id END,
            advanced_micros = CASE WHEN %4$s THEN stored.advanced_micros ELSE 0 END,
            recurrence = excluded.recurrence, missed = excluded.missed, declared = excluded.declared,
            appended_at = excluded.appended_at, source = excluded.source, %3$s
        RETURNING row_id, id, due_at + %5$s AS due_at, state = 'WAITING' AND due_at <= clock_timestamp() AS is_due,
            previous_state, %6$s AS place\
        """.formatted(
                    eachColumn("%s"),
                    eachColumn(":%s"),
                    eachColumn("%1$s = excluded.%1$s"),
                    "stored.recurrence = excluded.recurrence",
                    ADVANCED,
                    Placement.PLACE);

    private static final String CANCEL =
            "UPDATE outbox_scheduled_message SET state = 'CANCELLED', " + END + " WHERE name = :name " + OF_TENANT;

    private static final String DELETE = """
        DELETE FROM outbox_scheduled_message WHERE row_id = ANY (ARRAY(
            SELECT row_id FROM outbox_scheduled_message WHERE %s LIMIT :limit FOR UPDATE SKIP LOCKED))\
        """;

    private final ScheduledMessageTable table;
    private final DeclaredSchedules declared;
    private final DueMessageMover mover;
    private final InstantSource databaseClock;

    private record Saved(long rowId, boolean isDue, String place, ScheduleResult result) {}

    public ScheduledMessageStore(ScheduledMessageTable table, DeclaredSchedules declared, InstantSource databaseClock) {
        this.table = table;
        this.declared = declared;
        this.mover = new DueMessageMover(table);
        this.databaseClock = databaseClock;
    }

    /// Stores a message, replacing any with the same name. One that is due already goes into the outbox.
    ///
    /// @param placeCheck gets the [Placement#PLACE] of the row
    /// @throws io.highwater.outbox.schema.SetupException if the message could not be sent
    public ScheduleResult save(Row row, String source, Schedule schedule, Consumer<String> placeCheck) {
        table.use();
        var recurrence = schedule.recurrence();
        if (recurrence == null) {
            declared.requireUndeclared(schedule.name());
        }
        var statement = table.sql(SAVE)
                .param("name", schedule.name(), Types.VARCHAR)
                .param("state", recurrence == null ? "WAITING" : "RECURRING")
                .param("recurrence", Objects.toString(recurrence, null), Types.VARCHAR)
                .param("missed", recurrence == null ? null : schedule.missed().name(), Types.VARCHAR)
                .param("declared", declared.has(schedule.name()))
                .param("first", timestampOf(firstOccurrenceOf(schedule)), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("time", timestampOf(schedule.time()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("micros", microsOf(schedule.delay()), Types.BIGINT)
                .param("id", row.id())
                .param("source", source);
        for (var column : Column.ALL) {
            statement = statement.param(column.name(), column.value().apply(row), Types.VARCHAR);
        }
        var saved = statement
                .query((stored, _) -> new Saved(
                        stored.getLong("row_id"),
                        stored.getBoolean("is_due"),
                        stored.getString("place"),
                        new ScheduleResult(
                                stored.getObject("id", UUID.class),
                                stored.getObject("due_at", OffsetDateTime.class).toInstant(),
                                resultOf(stored.getString("previous_state")))))
                .single();
        placeCheck.accept(saved.place());
        if (saved.isDue()) {
            mover.moveAtOnce(saved.rowId());
        }
        return saved.result();
    }

    /// Returns the time by which messages are due.
    ///
    /// @throws io.highwater.outbox.schema.SetupException if no message could be scheduled
    public Instant now() {
        table.use();
        return table.now();
    }

    private @Nullable Instant firstOccurrenceOf(Schedule schedule) {
        if (schedule.recurrence() == null) {
            return null;
        }
        var now = databaseClock.instant();
        return schedule.recurrence().next(now, now);
    }

    /// Cancels the message with this name, unless it has ended.
    public CancelResult cancel(String name) {
        table.use();
        declared.requireUndeclared(name);
        var result = resultOf(
                table.sql("SELECT state FROM outbox_scheduled_message WHERE name = :name " + OF_TENANT + " FOR UPDATE")
                        .param("name", name)
                        .query(String.class)
                        .optional()
                        .orElse(null));
        if (result == CancelResult.CANCELLED) {
            table.sql(CANCEL).param("name", name).update();
        }
        return result;
    }

    /// Marks a schedule that a child context declares, and has appended through the outbox of its parent.
    void markDeclared(String name) {
        if (table.isCurrent()) {
            table.sql("""
                UPDATE outbox_scheduled_message SET declared = true
                WHERE name = :name /*[AND tenant = :tenant]*/ AND recurrence IS NOT NULL AND NOT declared\
                """).param("name", name).update();
        }
    }

    /// Deletes messages that ended before `time`, the actions before it, and schedules that no instance has been
    /// declaring for 30 days. Returns the largest of the three numbers.
    int deleteEndedBefore(Instant time, int limit) {
        if (!table.isCurrent()) {
            return 0;
        }
        var deleted = 0;
        for (var statement : List.of(
                DELETE.formatted("ended_at < :time ORDER BY ended_at"),
                DELETE.formatted(
                        "ended_at IS NULL AND state = 'RECURRING' AND due_at < now() - interval '30 days' AND NOT "
                                + IS_SENT_HERE),
                "DELETE FROM outbox_scheduled_action WHERE taken_at < :time")) {
            var rows = table.sql(statement)
                    .param("time", timestampOf(time))
                    .param("limit", limit)
                    .param("declared", declared.names())
                    .update();
            deleted = Math.max(deleted, Math.min(rows, limit));
        }
        return deleted;
    }

    /// Clamps to the epoch, because an `Instant` can be earlier than any PostgreSQL timestamp.
    static @Nullable OffsetDateTime timestampOf(@Nullable Instant time) {
        return time == null ? null : (time.isBefore(Instant.EPOCH) ? Instant.EPOCH : time).atOffset(ZoneOffset.UTC);
    }

    private static @Nullable Long microsOf(@Nullable Duration delay) {
        return delay == null ? null : Math.max(0, TimeUnit.MICROSECONDS.convert(delay));
    }

    private static CancelResult resultOf(@Nullable String stateBefore) {
        return switch (stateBefore) {
            case null -> CancelResult.NOT_FOUND;
            case "CANCELLED" -> CancelResult.NOT_FOUND;
            case "SENT" -> CancelResult.TOO_LATE;
            default -> CancelResult.CANCELLED;
        };
    }
}
