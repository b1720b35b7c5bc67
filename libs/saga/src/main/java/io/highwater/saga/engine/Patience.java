package io.highwater.saga.engine;

import java.time.Duration;

/// The former name of [RetryPolicy].
///
/// @deprecated use [RetryPolicy]
@Deprecated
public record Patience(Duration first, Duration longest, int attempts) {
    public Patience {
        var unused = new RetryPolicy(first, longest, attempts); // Validates the arguments.
    }

    static Patience of(RetryPolicy policy) {
        return new Patience(policy.first(), policy.longest(), policy.attempts());
    }

    /// See [RetryPolicy#wait(int)].
    public Duration wait(int attempt) {
        return policy().wait(attempt);
    }

    /// See [RetryPolicy#total()].
    public Duration total() {
        return policy().total();
    }

    RetryPolicy policy() {
        return new RetryPolicy(first, longest, attempts);
    }
}
