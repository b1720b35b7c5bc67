package io.highwater.console.web;

import java.util.List;
import java.util.stream.LongStream;

/// A chart axis from 0 in four equal, round steps.
public record Axis(long step) {
    private static final int STEPS = 4;
    private static final List<Integer> ROUND_TENTHS = List.of(10, 15, 20, 25, 30, 40, 50, 75);

    /// Returns the shortest axis that includes the value.
    public static Axis upTo(long value) {
        for (long power = 1; ; power *= 10) {
            for (int tenths : ROUND_TENTHS) {
                if (power * tenths % 10 == 0 && power * tenths / 10 * STEPS >= value) {
                    return new Axis(power * tenths / 10);
                }
            }
        }
    }

    /// Returns the five tick values, from 0 up.
    public List<Long> ticks() {
        return LongStream.rangeClosed(0, STEPS)
                .map(index -> index * step)
                .boxed()
                .toList();
    }

    /// Returns a value's position as an SVG length, such as `37.5%`.
    public String percent(long value) {
        return Formats.decimal(100.0 * value / (step * STEPS)) + "%";
    }
}
