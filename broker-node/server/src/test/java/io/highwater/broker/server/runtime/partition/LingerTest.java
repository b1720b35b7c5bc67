package io.highwater.broker.server.runtime.partition;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LingerTest {
    private static final int BATCH = 16 * 1024;

    private final Linger linger = new Linger();

    @Test
    void waitsForAsManyAppendsAsWereInFlight() {
        append(1);
        linger.departed(BATCH, 0);
        append(4);
        linger.returned(0);

        assertThat(linger.holds(0)).isTrue();
        assertThat(linger.appended()).isTrue();
        assertThat(linger.holds(0)).isFalse();
    }

    @Test
    void givesUpAfterFiveMillisecondsAndThenExpectsFewer() {
        append(5);
        linger.departed(5 * BATCH, 0);
        linger.returned(1_000);

        assertThat(linger.appended()).isFalse();
        assertThat(linger.holds(1_004)).isTrue();
        assertThat(linger.holds(1_005)).isFalse();

        linger.departed(BATCH, 1_005);
        linger.returned(1_005);
        assertThat(linger.appended()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, 100000", "50, 5000", "5, 1000000"})
    void doesNotWaitAfterOneRequestOrASmallOrALargeTrip(int appends, int bytes) {
        append(appends);
        linger.departed(bytes, 0);
        linger.returned(0);

        assertThat(linger.holds(0)).isFalse();
    }

    private void append(int times) {
        for (int done = 0; done < times; done++) {
            linger.appended();
        }
    }
}
