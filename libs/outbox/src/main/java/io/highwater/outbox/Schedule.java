package io.highwater.outbox;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The due time of a scheduled message, by the database's clock. Use [#at] or [#after]. Immutable.
///
/// @param time the due time; null if `delay` is set
/// @param delay the time until the message is due; null if `time` is set
/// @param name null for a message that can be neither replaced nor cancelled
/// @see Outbox#append(OutboxMessage, Schedule)
public record Schedule(
        @Nullable Instant time,
        @Nullable Duration delay,
        @Nullable String name) {
    public Schedule {
        if ((time == null) == (delay == null)) {
            throw new IllegalArgumentException("a schedule needs either a time or a delay");
        }
    }

    /// @param time the due time, at most 3,653 days (ten years) ahead. A past time means immediately
    public static Schedule at(Instant time) {
        return new Schedule(time, null, null);
    }

    /// @param delay counted from the `append`; at most 3,653 days (ten years). Zero or less means immediately
    public static Schedule after(Duration delay) {
        return new Schedule(null, delay, null);
    }

    /// Names the message, so that it can be replaced or cancelled.
    ///
    /// @param name 1 to 256 characters. All topics share the names, so include the purpose, as in `reminder/42`
    public Schedule withName(String name) {
        return new Schedule(time, delay, Objects.requireNonNull(name, "the name is null"));
    }

    /// Returns the due time of a message that is appended at `now`.
    Instant dueAt(Instant now) {
        var wanted = time == null ? now.plus(Objects.requireNonNull(delay)) : time;
        return wanted.isBefore(now) ? now : wanted;
    }
}
