package io.highwater.outbox.scheduling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.highwater.outbox.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecurrenceTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    /// Santiago and Havana change their clocks at midnight, and Lord Howe by half an hour.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Europe/Berlin",
                "America/New_York",
                "America/Santiago",
                "America/Havana",
                "Australia/Lord_Howe",
                "+05:45"
            })
    void aDailyTimeOccursOnceOnEachDayOfAYear(String zoneId) {
        var zone = ZoneId.of(zoneId);
        var first = LocalDate.of(2027, 1, 1);
        for (var time : List.of("0 0", "30 0", "30 1", "0 2", "15 2", "0 3", "30 23")) {
            var days = occurrences(
                            Schedule.cron("0 " + time + " * * *", zone),
                            first.atStartOfDay(zone).toInstant().minusSeconds(1))
                    .limit(365)
                    .map(occurrence -> LocalDate.ofInstant(occurrence, zone));

            assertThat(days)
                    .as(time)
                    .isEqualTo(first.datesUntil(first.plusYears(1)).toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Europe/Berlin", "America/Santiago", "America/Havana", "Australia/Lord_Howe"})
    void anExpressionOfEveryHourFollowsRealTime(String zone) {
        var start = Instant.parse("2027-01-01T00:00:00Z");

        var times = occurrences(Schedule.cron("0 */15 0-23 * * *", ZoneId.of(zone)), start)
                .limit(35_040);

        assertThat(times)
                .isEqualTo(occurrences(Schedule.every(Duration.ofMinutes(15)), start)
                        .limit(35_040)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0 30 2 * * *    | 2027-03-28T00:00+01:00 | 2027-03-28T03:00+02:00
        0 30 2 * * *    | 2027-10-31T00:00+02:00 | 2027-10-31T02:30+02:00
        0 30 2 * * *    | 2027-10-31T02:10+01:00 | 2027-11-01T02:30+01:00
        @hourly         | 2027-10-31T02:00+02:00 | 2027-10-31T02:00+01:00
        0 0 9 L * ?     | 2028-02-01T00:00+01:00 | 2028-02-29T09:00+01:00
        0 0 9 ? * MON#1 | 2027-01-05T00:00+01:00 | 2027-02-01T09:00+01:00
        """)
    void theNextOccurrence(String expression, OffsetDateTime after, OffsetDateTime next) {
        assertThat(occurrences(Schedule.cron(expression, BERLIN), after.toInstant())
                        .findFirst())
                .contains(next.toInstant());
    }

    @ParameterizedTest
    @ValueSource(strings = {"L", "L-1", "L-27", "LW", "1W", "15W", "28W", "31W", "31"})
    void aSpecialDayRecursForDecades(String day) {
        for (var hours : List.of("2", "*")) {
            var times = occurrences(Schedule.cron("0 30 %s %s * *".formatted(hours, day), BERLIN), Instant.EPOCH)
                    .limit(1_000)
                    .toList();

            assertThat(times).isSorted().doesNotHaveDuplicates();
        }
    }

    @Test
    void anIntervalKeepsItsPhase() {
        var hourly = new Recurrence.Interval(Duration.ofHours(1));

        assertThat(hourly.next(Instant.parse("2027-01-01T00:10:00Z"), Instant.parse("2027-06-01T07:15:00Z")))
                .isEqualTo("2027-06-01T08:10:00Z");
    }

    @Test
    void whatWouldNeverOrTooOftenOccurIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Schedule.cron("0 2 * * *", BERLIN))
                .withMessageContaining("6 fields");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Schedule.cron("0 0 0 30 2 *", BERLIN))
                .withMessageContaining("matches no date");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Schedule.cron("0 30 2 L-28 * *", BERLIN))
                .withMessageContaining("at most L-27");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Schedule.every(Duration.ofMillis(999)))
                .withMessageContaining("from a second");
    }

    /// Goes through the stored form, as the poller does.
    private static Stream<Instant> occurrences(Schedule schedule, Instant after) {
        var recurrence = Recurrence.parse(String.valueOf(schedule.recurrence()));
        return Stream.iterate(after, time -> recurrence.next(time, time)).skip(1);
    }
}
