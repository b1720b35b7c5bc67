package io.highwater.outbox.internal.scheduling;

import io.highwater.outbox.scheduling.Missed;
import io.highwater.outbox.scheduling.Recurrence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// What a recurring schedule has to send at a given time.
///
/// @param next the first occurrence that is neither among `messages` nor skipped
public record DueOccurrences(List<Occurrence> messages, Instant next) {
    /// How late an occurrence may be before it counts as missed.
    private static final Duration TOLERATED = Duration.ofMinutes(1);

    /// The most occurrences that one message stands for, so that counting them delays other messages only briefly.
    private static final int MAX_COUNT = 1_000_000;

    /// The most messages that one jump of a test's clock sends for a schedule.
    private static final int MAX_SIMULATED = 1_000;

    /// @param first the oldest occurrence that has not been sent; not after `now`
    /// @param limit the most messages to return, at least 1
    static DueOccurrences of(Recurrence recurrence, Missed missed, Instant first, Instant now, int limit) {
        if (missed == Missed.SEND_ALL) {
            var each = new ArrayList<Occurrence>();
            var next = first;
            for (; !next.isAfter(now) && each.size() < limit; next = recurrence.next(next, next)) {
                each.add(new Occurrence(next, 1));
            }
            return new DueOccurrences(each, next);
        }
        var latest = first;
        var next = recurrence.next(first, first);
        var count = 1;
        for (; !next.isAfter(now) && count < MAX_COUNT; count++) {
            latest = next;
            next = recurrence.next(next, next);
        }
        if (missed == Missed.SEND_ONE) {
            return new DueOccurrences(List.of(new Occurrence(latest, count)), next);
        }
        var isMissed = latest.plus(TOLERATED).isBefore(now);
        return new DueOccurrences(isMissed ? List.of() : List.of(new Occurrence(latest, 1)), next);
    }

    /// Works like [#of] after a test has advanced the time. The application runs during that time and misses nothing,
    /// but a frequent schedule must not flood a test that skips a month.
    public static DueOccurrences simulated(Recurrence recurrence, Missed missed, Instant first, Instant now) {
        var each = of(recurrence, Missed.SEND_ALL, first, now, MAX_SIMULATED);
        return each.next().isAfter(now) ? each : of(recurrence, missed, first, now, MAX_SIMULATED);
    }
}
