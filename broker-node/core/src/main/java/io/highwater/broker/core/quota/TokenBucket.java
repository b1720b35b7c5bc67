package io.highwater.broker.core.quota;

/// A token bucket whose burst is the rate times the total length of the quota windows. While the balance is not
/// negative, a client may take any number of tokens. If it is negative, the client is throttled until it reaches 0.
///
/// Thread-safety: none. Source: KIP-599.
public final class TokenBucket implements Meter {
    private static final double MS_PER_SECOND = 1_000;

    private final Windows windows;
    private double tokens;
    private long lastMs;
    private boolean isNew = true;

    public TokenBucket(Windows windows) {
        this.windows = windows;
    }

    /// Takes tokens, even if the balance becomes negative.
    ///
    /// @param limit tokens per second
    public void take(double count, double limit, long nowMs) {
        refill(limit, nowMs);
        tokens = Math.min(full(limit), tokens - count);
    }

    /// Returns the time until a negative balance is back at zero, or 0 if it is not negative.
    ///
    /// @param limit tokens per second
    public long throttleMs(double limit, long nowMs) {
        refill(limit, nowMs);
        return tokens >= 0 ? 0 : Math.round(-tokens * MS_PER_SECOND / limit);
    }

    /// Returns false for a negative balance, whose refill time is unknown without the limit.
    @Override
    public boolean isForgettable(long nowMs) {
        return isNew || (tokens >= 0 && nowMs - lastMs >= windows.spanMs());
    }

    private void refill(double limit, long nowMs) {
        tokens = isNew
                ? full(limit)
                : Math.min(full(limit), tokens + limit * Math.max(0, nowMs - lastMs) / MS_PER_SECOND);
        isNew = false;
        lastMs = nowMs;
    }

    private double full(double limit) {
        return limit * windows.spanMs() / MS_PER_SECOND;
    }
}
