package io.highwater.saga.engine;

import java.time.Duration;
import java.util.Map;

/// The deadline of a saga and the [retry policies][RetryPolicy] of its steps.
///
/// @param deadline the time within which the pivot must be sent, or the saga compensates. It restarts after a [Wait]
/// @param undecided the policy for actions and local steps before the pivot
/// @param mustSucceed the policy for the pivot, later steps, compensations and the rejection, which have no fallback
/// @param steps the policies that override the above for individual actions, by step name. Definitions may share a
///     timing, so unknown names are allowed
public record Timing(
        Duration deadline, RetryPolicy undecided, RetryPolicy mustSucceed, Map<String, RetryPolicy> steps) {
    /// A five-minute deadline, 4 attempts in 130 seconds before the pivot, and otherwise 20 in about 80 minutes.
    public static final Timing DEFAULT = new Timing(
            Duration.ofMinutes(5),
            new RetryPolicy(Duration.ofSeconds(10), Duration.ofSeconds(60), 4),
            new RetryPolicy(Duration.ofSeconds(10), Duration.ofMinutes(5), 20));

    public Timing {
        steps = Map.copyOf(steps);
        if (!deadline.isPositive()) {
            throw new IllegalArgumentException("a saga's deadline must be positive but is " + deadline);
        }
    }

    /// Creates a timing without policies for individual steps.
    public Timing(Duration deadline, RetryPolicy undecided, RetryPolicy mustSucceed) {
        this(deadline, undecided, mustSucceed, Map.of());
    }

    RetryPolicy ofAction(String step, boolean decided) {
        return steps.getOrDefault(step, decided ? mustSucceed : undecided);
    }
}
