package io.highwater.insights.model;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// A histogram of durations. Unlike percentiles, the histograms of several partitions can be merged.
///
/// @param buckets the count of each bucket, keyed by its inclusive upper bound in ms
public record DurationHistogram(long count, long sumMs, long maxMs, SortedMap<Long, Long> buckets) {
    private static final int BUCKETS_PER_DOUBLING = 8;

    public static DurationHistogram of(long ms) {
        long width = Math.max(1, Long.highestOneBit(ms) / BUCKETS_PER_DOUBLING);
        return new DurationHistogram(1, ms, ms, new TreeMap<>(Map.of(Math.ceilDiv(ms, width) * width, 1L)));
    }

    public DurationHistogram plus(DurationHistogram other) {
        var sum = new TreeMap<>(buckets);
        other.buckets.forEach((bound, number) -> sum.merge(bound, number, Long::sum));
        return new DurationHistogram(count + other.count, sumMs + other.sumMs, Math.max(maxMs, other.maxMs), sum);
    }

    /// Returns the percentile for a `percent` from 1 to 100. The result is at most an eighth above the true value.
    public long percentileMs(int percent) {
        long rank = Math.ceilDiv(count * percent, 100);
        for (var bucket : buckets.entrySet()) {
            rank -= bucket.getValue();
            if (rank <= 0) {
                return Math.min(maxMs, bucket.getKey());
            }
        }
        return maxMs;
    }
}
