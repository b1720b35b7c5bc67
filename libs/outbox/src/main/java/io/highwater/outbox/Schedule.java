package io.highwater.outbox;

import io.highwater.outbox.scheduling.Missed;
import io.highwater.outbox.scheduling.Recurrence;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.Assert;

/// When a message is due, by the database's clock: once with [#at] or [#after], or again and again with [#cron] or
/// [#every]. Exactly one of `time`, `delay` and `recurrence` is set. Immutable.
///
/// @param name null for a message that the application neither replaces nor cancels. A recurring one needs a name
/// @see Outbox#append(OutboxMessage, Schedule)
public record Schedule(
        @Nullable Instant time,
        @Nullable Duration delay,
        @Nullable Recurrence recurrence,
        Missed missed,
        @Nullable String name) {
    public Schedule {
        Assert.isTrue(
                Stream.of(time, delay, recurrence).filter(Objects::nonNull).count() == 1,
                "a schedule needs either a time, a delay or a recurrence");
    }

    /// @param time the due time, at most 3,653 days (ten years) ahead. A past time means immediately
    public static Schedule at(Instant time) {
        return new Schedule(time, null, null, Missed.SEND_ONE, null);
    }

    /// @param delay counted from the `append`; at most 3,653 days (ten years). Zero or less means immediately
    public static Schedule after(Duration delay) {
        return new Schedule(null, delay, null, Missed.SEND_ONE, null);
    }

    /// Recurs by the clocks of a zone. A time that they show twice counts once, and one that they jump over is due at
    /// the jump. Only an expression that matches every hour follows real time instead.
    ///
    /// @param expression a [CronExpression]: six fields, beginning with the second, or a macro such as `@daily`
    /// @throws IllegalArgumentException if the expression is invalid, or matches no date
    public static Schedule cron(String expression, ZoneId zone) {
        return new Schedule(
                null, null, new Recurrence.Cron(CronExpression.parse(expression), zone), Missed.SEND_ONE, null);
    }

    /// Recurs at a fixed rate, beginning one interval after the first `append`.
    ///
    /// @throws IllegalArgumentException unless the interval is from a second to 3,653 days (ten years)
    public static Schedule every(Duration interval) {
        return new Schedule(null, null, new Recurrence.Interval(interval), Missed.SEND_ONE, null);
    }

    /// Names the message, so that it can be replaced or cancelled.
    ///
    /// @param name 1 to 256 characters. All topics share the names, so include the purpose, as in `reminder/42`
    public Schedule withName(String name) {
        return new Schedule(time, delay, recurrence, missed, Objects.requireNonNull(name, "the name is null"));
    }

    /// Chooses what is sent after downtime, in place of [Missed#SEND_ONE].
    ///
    /// @throws IllegalStateException if the schedule does not recur. Such a message is sent however late it is
    public Schedule whenMissed(Missed missed) {
        Assert.state(recurrence != null, "only a recurring schedule can miss an occurrence");
        return new Schedule(time, delay, recurrence, missed, name);
    }

    /// Returns the first due time of a message that is appended at `now`.
    Instant dueAt(Instant now) {
        if (recurrence != null) {
            return recurrence.next(now, now);
        }
        if (delay != null) {
            return delay.isNegative() ? now : now.plus(delay);
        }
        return Objects.requireNonNull(time).isBefore(now) ? now : time;
    }
}
