package io.highwater.insights.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DurationHistogramTest {
    @Test
    void aPercentileIsAtMostAnEighthTooHigh() {
        long[] times = new Random(1)
                .doubles(1_000, 0, 20)
                .mapToLong(power -> (long) Math.exp(power) - 1)
                .sorted()
                .toArray();
        DurationHistogram all = Arrays.stream(times)
                .mapToObj(DurationHistogram::of)
                .reduce(DurationHistogram::plus)
                .orElseThrow();

        for (int percent = 1; percent <= 100; percent++) {
            long exact = times[10 * percent - 1];
            assertThat(all.percentileMs(percent)).isBetween(exact, exact + exact / 8);
        }
    }
}
