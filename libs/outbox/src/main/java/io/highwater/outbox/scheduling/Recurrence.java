package io.highwater.outbox.scheduling;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

/// The times at which a schedule recurs. Its `toString()` is the form in which it is stored. Immutable.
public sealed interface Recurrence {
    /// Returns the first occurrence after `time`.
    ///
    /// @param origin an occurrence, or the start of the schedule; not after `time`
    Instant next(Instant origin, Instant time);

    /// Reads the text that `toString()` returns.
    static Recurrence parse(String text) {
        var space = text.lastIndexOf(' ');
        return space < 0
                ? new Interval(Duration.parse(text))
                : new Cron(CronExpression.parse(text.substring(0, space)), ZoneId.of(text.substring(space + 1)));
    }

    /// A fixed length of real time, from a second to 3,653 days, in whole milliseconds.
    record Interval(Duration length) implements Recurrence {
        public Interval {
            Assert.isTrue(
                    length.compareTo(Duration.ofSeconds(1)) >= 0 && length.compareTo(Duration.ofDays(3_653)) <= 0,
                    "an interval must be from a second to 3653 days, but is " + length);
            length = length.truncatedTo(ChronoUnit.MILLIS);
        }

        @Override
        public Instant next(Instant origin, Instant time) {
            return origin.plus(length.multipliedBy(origin.until(time, ChronoUnit.MILLIS) / length.toMillis() + 1));
        }

        @Override
        public String toString() {
            return length.toString();
        }
    }

    /// Times on the clocks of a zone. Spring is given no zone, because it would skip a daily time that the clocks jump
    /// over, and repeat one that they show twice.
    record Cron(CronExpression expression, ZoneId zone) implements Recurrence {
        private static final CronExpression HOURLY = CronExpression.parse("@hourly");

        /// A day that is counted back beyond the start of a short month, for which Spring's times go backwards.
        private static final Pattern BEFORE_FEBRUARY = Pattern.compile("L-0*(2[89]|[3-9]\\d|[1-9]\\d\\d)");

        public Cron {
            Assert.notNull(zone, "the zone is null");
            Assert.isTrue(
                    !BEFORE_FEBRUARY.matcher(expression.toString()).find(),
                    "L-n in a cron expression must be at most L-27");
            matchAfter(expression, LocalDateTime.of(2000, 1, 1, 0, 0));
        }

        @Override
        public Instant next(Instant origin, Instant time) {
            var next = matchAfter(expression, LocalDateTime.ofInstant(time, zone));
            if (!matchesEveryHour()) {
                while (!firstReaching(next).isAfter(time)) {
                    next = matchAfter(expression, next);
                }
                return firstReaching(next);
            }
            // Follows the clocks through each change, so that a repeated hour counts twice.
            var offset = zone.getRules().getOffset(time);
            var change = zone.getRules().nextTransition(time);
            while (change != null && !next.isBefore(change.getDateTimeBefore())) {
                next = matchAfter(expression, change.getDateTimeAfter().minusNanos(1));
                offset = change.getOffsetAfter();
                change = zone.getRules().nextTransition(change.getInstant());
            }
            return next.toInstant(offset);
        }

        private static LocalDateTime matchAfter(CronExpression expression, LocalDateTime time) {
            var next = expression.next(time);
            Assert.isTrue(
                    next != null && next.isAfter(time),
                    () -> "the cron expression \"%s\" matches no date".formatted(expression));
            return next;
        }

        private boolean matchesEveryHour() {
            var hours = StringUtils.tokenizeToStringArray(expression.toString(), " ")[2];
            return CronExpression.parse("0 0 " + hours + " * * *").equals(HOURLY);
        }

        /// Returns when the clocks first show this time, or jump over it.
        private Instant firstReaching(LocalDateTime local) {
            var change = zone.getRules().getTransition(local);
            return change != null && change.isGap()
                    ? change.getInstant()
                    : local.atZone(zone).toInstant();
        }

        @Override
        public String toString() {
            return expression + " " + zone;
        }
    }
}
