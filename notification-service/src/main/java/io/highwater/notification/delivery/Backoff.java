package io.highwater.notification.delivery;

import java.time.Duration;
import java.util.random.RandomGenerator;

/// Exponential backoff with full jitter. The wait is random between zero and a limit that doubles with each attempt, so
/// that deliveries that failed together are not retried together.
///
/// @param base the limit after the first attempt
/// @param max the maximum limit
public record Backoff(Duration base, Duration max) {
    public Backoff {
        if (!base.isPositive() || base.compareTo(max) > 0) {
            throw new IllegalArgumentException(
                    "backoff must rise from a positive base, but is %s to %s".formatted(base, max));
        }
    }

    /// Returns the wait after the given attempt, numbered from 1.
    public Duration after(int attempt, RandomGenerator random) {
        return Duration.ofNanos(random.nextLong(limitAfter(attempt).toNanos() + 1));
    }

    Duration limitAfter(int attempt) {
        var limit = base;
        for (var i = 1; i < attempt && limit.compareTo(max) < 0; i++) {
            limit = limit.multipliedBy(2);
        }
        return limit.compareTo(max) < 0 ? limit : max;
    }
}
