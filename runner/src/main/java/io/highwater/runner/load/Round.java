package io.highwater.runner.load;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
/// The result of a load test at one rate.
///
/// @param rate the offered rate, in units per second
/// @param accepted the number of units that the platform took
/// @param refused the number of units that admission control did not take
/// @param rejected the number of accepted units that were given up after a timeout
/// @param late the number of units still backlogged when the last one was offered
/// @param throughput in units per second, from the first due time to the end of the last unit
/// @param times the latencies, by what they measure
/// @param before the resource usage before the first unit
/// @param after the resource usage after the last unit had ended

public record Round(
        int rate,
        int accepted,
        long refused,
        int rejected,
        long late,
        int throughput,
        Map<String, List<Duration>> times,
        ResourceUsage before,
        ResourceUsage after) {
    /// A unit that takes longer than this counts as backlogged.
    public static final Duration USUAL = Duration.ofSeconds(2);

    public static int throughput(int units, Instant from, Instant to) {
        return (int) (units * 1_000L / Math.max(1, from.until(to).toMillis()));
    }

    /// Returns whether the platform could sustain this rate indefinitely.
    boolean isSustained() {
        return refused == 0 && rejected == 0 && late <= accepted / 100;
    }
}
