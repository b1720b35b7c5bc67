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
        travel(8, 5, 5 * BATCH);
        append(1);
        var trip = linger.departed(BATCH, 0);
        append(4);
        linger.returned(trip, 0);

        assertThat(linger.holds(0)).isTrue();
        assertThat(linger.appended(BATCH)).isTrue();
        assertThat(linger.holds(0)).isFalse();
    }

    @Test
    void waitsForTheFewestOfTheLastTrips() {
        travel(1, 6, 6 * BATCH);
        travel(7, 10, 10 * BATCH);
        assertThat(appendWhileItHolds()).isEqualTo(6);

        travel(1, 4, 10 * BATCH);

        assertThat(appendWhileItHolds()).isEqualTo(10);
    }

    @Test
    void doesNotWaitForTheSmallAppendsOfAnotherProducer() {
        for (int trip = 0; trip < 8; trip++) {
            linger.appended(1_100);
            travel(1, 5, 5 * BATCH + 1_100);
        }

        assertThat(appendWhileItHolds()).isEqualTo(5);
    }

    @Test
    void countsTheAppendsOfAnotherTripAsInFlight() {
        travel(8, 5, 5 * BATCH);
        append(5);
        var first = linger.departed(2, 2 * BATCH, 0);
        linger.departed(3, 3 * BATCH, 0);

        linger.returned(first, 0);

        assertThat(appendWhileItHolds()).isEqualTo(5);
    }

    @Test
    void givesUpAfterFiveMillisecondsAndThenExpectsFewer() {
        travel(8, 5, 5 * BATCH);
        append(5);
        linger.returned(linger.departed(5 * BATCH, 0), 1_000);

        assertThat(linger.appended(BATCH)).isFalse();
        assertThat(linger.holds(1_004)).isTrue();
        assertThat(linger.holds(1_005)).isFalse();

        linger.returned(linger.departed(BATCH, 1_005), 1_005);
        assertThat(linger.appended(BATCH)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, 100000", "50, 5000", "5, 1000000"})
    void doesNotWaitAfterOneRequestOrASmallOrALargeTrip(int appends, int bytes) {
        travel(8, appends, bytes);

        assertThat(linger.holds(0)).isFalse();
    }

    private void travel(int trips, int appends, int bytes) {
        for (int done = 0; done < trips; done++) {
            append(appends);
            linger.returned(linger.departed(bytes, 0), 0);
        }
    }

    private void append(int times) {
        for (int done = 0; done < times; done++) {
            linger.appended(BATCH);
        }
    }

    private int appendWhileItHolds() {
        int appends = 0;
        for (; linger.holds(0); appends++) {
            linger.appended(BATCH);
        }
        return appends;
    }
}
