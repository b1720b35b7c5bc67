package io.highwater.notification.preferences;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuietHoursTest {
    @ParameterizedTest
    @CsvSource({
        "22:00, 07:00, 2026-01-10T20:59:59Z,",
        "22:00, 07:00, 2026-01-10T21:00:00Z, 2026-01-11T06:00:00Z",
        "22:00, 07:00, 2026-01-11T05:59:59Z, 2026-01-11T06:00:00Z",
        "22:00, 07:00, 2026-01-11T06:00:00Z,",
        "13:00, 15:00, 2026-01-10T12:30:00Z, 2026-01-10T14:00:00Z",
        "13:00, 15:00, 2026-01-10T14:00:00Z,",
        // Clocks jump from 02:00 to 03:00, so 02:30 does not exist.
        "22:00, 02:30, 2026-03-29T00:30:00Z, 2026-03-29T01:30:00Z",
        // Clocks go from 03:00 back to 02:00, so 02:30 occurs twice; `now` is between the two.
        "22:00, 02:30, 2026-10-25T01:10:00Z, 2026-10-25T01:30:00Z",
    })
    void theyEndByTheClocksOfTheUser(LocalTime from, LocalTime until, Instant now, @Nullable Instant end) {
        var berlin = new QuietHours(from, until, ZoneId.of("Europe/Berlin"));

        assertThat(berlin.endAfter(now).orElse(null)).isEqualTo(end);
    }

    @Test
    void theyCannotLastTheWholeDay() {
        assertThatThrownBy(() -> new QuietHours(LocalTime.NOON, LocalTime.NOON, ZoneId.of("UTC")))
                .hasMessageContaining("12:00");
    }
}
