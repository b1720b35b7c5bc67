package io.highwater.notification.delivery;

import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The number and timing of a delivery's retries.
///
/// @param maxAttempts the maximum attempts per delivery, including the first
/// @param random the source of the jitter
public record RetryPolicy(int maxAttempts, Backoff backoff, RandomGenerator random) {
    /// The cap on the wait that a provider can request.
    private static final Duration LONGEST_RETRY_AFTER = Duration.ofHours(1);

    /// The backoff beyond `maxAttempts`, for errors such as greylisting, which clears after minutes or hours.
    private static final Backoff SLOW_BACKOFF = new Backoff(Duration.ofMinutes(10), Duration.ofHours(2));

    public RetryPolicy {
        if (maxAttempts < 1) {
            throw new IllegalArgumentException("at least one attempt is needed, but maxAttempts is " + maxAttempts);
        }
    }

    boolean isLast(int attempt) {
        return attempt >= maxAttempts;
    }

    /// Returns the wait after the given attempt: the backoff, or the provider's `retryAfter` if that is longer.
    Duration waitAfter(int attempt, Optional<Duration> retryAfter) {
        var wait = isLast(attempt)
                ? SLOW_BACKOFF.after(attempt - maxAttempts + 1, random)
                : backoff.after(attempt, random);
        var asked = retryAfter.orElse(Duration.ZERO);
        var bounded = asked.compareTo(LONGEST_RETRY_AFTER) < 0 ? asked : LONGEST_RETRY_AFTER;
        return wait.compareTo(bounded) < 0 ? bounded : wait;
    }
}
