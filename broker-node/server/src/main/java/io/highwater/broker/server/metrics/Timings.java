package io.highwater.broker.server.metrics;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// A histogram of durations for percentiles. A bucket's width is at most an eighth of its lower bound.
///
/// Thread-safety: any thread may record and read.
final class Timings {
    private static final List<String> PERCENTILES = List.of("50", "75", "95", "98", "99", "999");
    private static final int STEP_BITS = 3;
    private static final int STEPS = 1 << STEP_BITS;
    private static final int BUCKETS = bucket(Integer.MAX_VALUE) + 1;
    private static final long WINDOW_NS = TimeUnit.MINUTES.toNanos(1);

    private final AtomicLongArray buckets = new AtomicLongArray(BUCKETS);
    private final LongAdder nanos = new LongAdder();

    /// The counts at the start of the last two windows. Readers rotate the windows, so recording needs no clock.
    private long[] older = new long[BUCKETS];
    private long[] newer = older;
    private long windowNs;

    Timings(long nowNs) {
        windowNs = nowNs;
    }

    void record(long tookNanos) {
        nanos.add(tookNanos);
        buckets.incrementAndGet(bucket(Math.clamp(tookNanos / 1_000, 0, Integer.MAX_VALUE)));
    }

    long count() {
        return LongStream.of(counts()).sum();
    }

    double seconds() {
        return nanos.sum() / 1e9;
    }

    /// Returns a reading. If read regularly, its percentiles cover the last one to two minutes, and are 0 without
    /// data.
    synchronized KafkaMetric.Times read(KafkaName name, long nowNs) {
        long[] all = counts();
        if (nowNs - windowNs >= WINDOW_NS) {
            older = newer;
            newer = all;
            windowNs = nowNs;
        }
        long[] recent = IntStream.range(0, BUCKETS)
                .mapToLong(index -> all[index] - older[index])
                .toArray();
        var percentiles = new LinkedHashMap<String, Double>();
        PERCENTILES.forEach(digits -> percentiles.put(digits, quantileMs(recent, Double.parseDouble("0." + digits))));
        long count = LongStream.of(all).sum();
        return new KafkaMetric.Times(
                name, count, seconds() * 1e3 / Math.max(1, count), quantileMs(all, 1), percentiles);
    }

    private long[] counts() {
        return IntStream.range(0, BUCKETS).mapToLong(buckets::get).toArray();
    }

    private static double quantileMs(long[] counts, double quantile) {
        long rank = (long) Math.ceil(LongStream.of(counts).sum() * quantile);
        int next = 0;
        for (long seen = 0; seen < rank; next++) {
            seen += counts[next];
        }
        return firstMicros(next) / 1e3;
    }

    private static int bucket(int micros) {
        int shift = Math.max(0, Integer.SIZE - 1 - Integer.numberOfLeadingZeros(micros) - STEP_BITS);
        return shift * STEPS + (micros >> shift);
    }

    private static long firstMicros(int bucket) {
        int shift = Math.max(0, bucket / STEPS - 1);
        return (bucket - (long) shift * STEPS) << shift;
    }
}
