package io.highwater.broker.core.quota;

/// Measures a rate per second over a sliding series of sample windows.
///
/// The rate is averaged over the elapsed part of the windows, but at least over all windows except one. A new client
/// may therefore use the quota of that whole span before it is throttled.
///
/// Thread-safety: none. Source: KIP-13, KIP-124.
public final class SlidingRate implements Meter {
    private static final double MS_PER_SECOND = 1_000;

    private final Windows windows;
    private final double[] amounts;
    private final long[] starts;
    private int newest;
    private int used;

    public SlidingRate(Windows windows) {
        this.windows = windows;
        this.amounts = new double[windows.count() + 1];
        this.starts = new long[windows.count() + 1];
    }

    /// Records usage. A negative amount undoes earlier usage.
    public void record(double amount, long nowMs) {
        if (used == 0 || nowMs - starts[newest] >= windows.sizeMs()) {
            newest = used == 0 ? 0 : (newest + 1) % amounts.length;
            used = Math.min(used + 1, amounts.length);
            starts[newest] = nowMs;
            amounts[newest] = 0;
        }
        amounts[newest] += amount;
    }

    /// Returns the measured rate per second.
    public double perSecond(long nowMs) {
        return total(nowMs) * MS_PER_SECOND / spanMs(nowMs);
    }

    /// Returns the throttle time that brings the rate back to the limit, or 0 if it is within the limit.
    ///
    /// @param limit the allowed amount per second
    public long throttleMs(double limit, long nowMs) {
        var rate = perSecond(nowMs);
        return rate <= limit ? 0 : Math.round((rate - limit) / limit * spanMs(nowMs));
    }

    @Override
    public boolean isForgettable(long nowMs) {
        return used == 0 || isObsolete(newest, nowMs);
    }

    private double total(long nowMs) {
        var total = 0.0;
        for (var i = 0; i < used; i++) {
            total += isObsolete(i, nowMs) ? 0 : amounts[i];
        }
        return total;
    }

    private long spanMs(long nowMs) {
        var oldest = nowMs;
        for (var i = 0; i < used; i++) {
            oldest = isObsolete(i, nowMs) ? oldest : Math.min(oldest, starts[i]);
        }
        var elapsedMs = nowMs - oldest;
        var missing = windows.count() - 1 - elapsedMs / windows.sizeMs();
        return Math.max(1, elapsedMs + Math.max(0, missing) * windows.sizeMs());
    }

    private boolean isObsolete(int index, long nowMs) {
        return nowMs - starts[index] >= windows.spanMs();
    }
}
