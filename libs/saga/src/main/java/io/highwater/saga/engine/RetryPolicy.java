package io.highwater.saga.engine;

import java.time.Duration;

/// A policy for resending a command with exponential back-off. The reply timeout starts at `first`, and doubles with
/// each attempt up to `longest`.
///
/// @param attempts the maximum number of times that the command is sent, at least 1
public record RetryPolicy(Duration first, Duration longest, int attempts) {
    /// Caps the exponent: 2^30 times `first` exceeds any realistic `longest`, and is still far from overflow.
    private static final int MAX_DOUBLINGS = 30;

    public RetryPolicy {
        if (!first.isPositive() || longest.compareTo(first) < 0) {
            throw new IllegalArgumentException(
                    "first must be positive and at most longest, but first is %s and longest is %s"
                            .formatted(first, longest));
        }
        if (attempts < 1) {
            throw new IllegalArgumentException("attempts must be at least 1 but is " + attempts);
        }
    }

    /// Returns the reply timeout of an attempt. Attempts are counted from 1.
    public Duration wait(int attempt) {
        var doubled = first.multipliedBy(1L << Math.min(attempt - 1, MAX_DOUBLINGS));
        return doubled.compareTo(longest) < 0 ? doubled : longest;
    }

    /// Returns the sum of the timeouts of all attempts.
    public Duration total() {
        var total = Duration.ZERO;
        for (int attempt = 1; attempt <= attempts; attempt++) {
            total = total.plus(wait(attempt));
        }
        return total;
    }
}
