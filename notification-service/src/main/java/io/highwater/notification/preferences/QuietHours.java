package io.highwater.notification.preferences;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Optional;

/// The daily period in which a user receives no messages, in the local time of `zone`. It spans midnight if `from` is
/// later than `until`.
public record QuietHours(LocalTime from, LocalTime until, ZoneId zone) {
    public QuietHours {
        if (from.equals(until)) {
            throw new IllegalArgumentException(
                    "quiet hours must end at another time than they begin, but both are " + from);
        }
    }

    /// Returns the end of the quiet period that contains `now`, or empty if `now` is outside of quiet hours.
    public Optional<Instant> endAfter(Instant now) {
        var there = now.atZone(zone);
        var time = there.toLocalTime();
        var overMidnight = from.isAfter(until);
        var quiet = overMidnight
                ? !time.isBefore(from) || time.isBefore(until)
                : !time.isBefore(from) && time.isBefore(until);
        if (!quiet) {
            return Optional.empty();
        }
        var day =
                time.isBefore(until) ? there.toLocalDate() : there.toLocalDate().plusDays(1);
        var end = day.atTime(until).atZone(zone);
        // When daylight saving time ends, the same local time occurs twice.
        return Optional.of((end.toInstant().isAfter(now) ? end : end.withLaterOffsetAtOverlap()).toInstant());
    }
}
