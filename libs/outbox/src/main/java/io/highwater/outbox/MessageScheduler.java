package io.highwater.outbox;

import io.highwater.outbox.internal.row.Limits;
import io.highwater.outbox.internal.row.Row;
import io.highwater.outbox.internal.scheduling.DueMessageMover;
import io.highwater.outbox.internal.scheduling.ScheduledMessageStore;
import io.highwater.outbox.internal.scheduling.ScheduledMessageStore.State;
import io.highwater.outbox.internal.schema.Tables;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Schedules and cancels messages for [JdbcOutbox], in the caller's transaction.
///
/// Thread-safety: any thread.
final class MessageScheduler {
    private static final int MAX_NAME_CHARS = 256;

    /// Ten years. A longer delay is treated as a mistake, such as milliseconds read as seconds.
    private static final Duration MAX_DELAY = Duration.ofDays(3_653);

    private final ScheduledMessageStore store;
    private final DueMessageMover mover;
    private final String source;

    MessageScheduler(JdbcClient jdbc, Tables tables, String source) {
        this.store = new ScheduledMessageStore(jdbc, tables);
        this.mover = new DueMessageMover(jdbc, tables);
        this.source = source;
    }

    /// Uses the system clock, because a test may set the application's `Clock` far from the database's.
    ///
    /// @throws DataIntegrityViolationException if the name or the due time exceeds its limit
    static void requireWithinLimits(Schedule schedule) {
        if (schedule.name() != null) {
            Limits.requireText("name of the schedule", schedule.name(), MAX_NAME_CHARS);
        }
        var time = schedule.time();
        var delay = time == null ? Objects.requireNonNull(schedule.delay()) : Duration.between(Instant.now(), time);
        if (delay.compareTo(MAX_DELAY) > 0) {
            throw new DataIntegrityViolationException("the message is due in %s days, but the outbox allows %s"
                    .formatted(delay.toDays(), MAX_DELAY.toDays()));
        }
    }

    ScheduleResult schedule(Row row, Schedule schedule) {
        var saved = store.save(row, source, schedule.name(), schedule.time(), schedule.delay());
        if (saved.isDue()) {
            mover.moveAtOnce(saved.rowId());
        }
        var previous = saved.previous().map(MessageScheduler::resultOf).orElse(CancelResult.NOT_FOUND);
        return new ScheduleResult(UUID.fromString(row.id()), saved.dueAt(), previous);
    }

    CancelResult cancel(String name) {
        return store.cancel(name).map(MessageScheduler::resultOf).orElse(CancelResult.NOT_FOUND);
    }

    private static CancelResult resultOf(State found) {
        return switch (found) {
            case WAITING -> CancelResult.CANCELLED;
            case SENT -> CancelResult.TOO_LATE;
            case CANCELLED -> CancelResult.NOT_FOUND;
        };
    }
}
