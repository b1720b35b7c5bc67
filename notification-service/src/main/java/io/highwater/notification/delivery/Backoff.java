package io.highwater.notification.delivery;

import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.util.random.RandomGenerator;

/// Exponential backoff with full jitter. The wait is random between zero and a limit that doubles with each attempt, so
/// that deliveries that failed together are not retried together.
///
/// @param base the limit after the first attempt
/// @param max the maximum limit
public record Backoff(Duration base, Duration max) {
    public Backoff {
        if (base.toMillis() < 1 || base.compareTo(max) > 0) {
            throw new IllegalArgumentException(
                    "backoff must rise from a base of at least 1 ms, but is %s to %s".formatted(base, max));
        }
    }

    /// Returns the wait after the given attempt, numbered from 1.
    public Duration after(int attempt, RandomGenerator random) {
        return Duration.ofNanos(random.nextLong(limitAfter(attempt).toNanos() + 1));
    }

    Duration limitAfter(int attempt) {
        return Duration.ofMillis(
                IntervalFunction.ofExponentialBackoff(base, 2, max).apply(attempt));
    }
}
