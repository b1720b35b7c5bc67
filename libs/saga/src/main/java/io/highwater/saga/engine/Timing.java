package io.highwater.saga.engine;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// The deadline of a saga and the [retry policies][RetryPolicy] of its steps.
///
/// A command that waits behind others has not failed. So a policy counts from the participant's last answer to a
/// command that was sent no later, and so does the default deadline. A deadline that you set holds regardless.
///
/// @param deadline the time within which the pivot must be sent, or the saga compensates. It restarts after a [Wait]
/// @param undecided the policy for actions and local steps before the pivot
/// @param mustSucceed the policy for the pivot, later steps, compensations and the rejection, which have no fallback
/// @param steps the policies that override the above for individual actions, by step name. Definitions may share a
///     timing, so unknown names are allowed
/// @param isDeadlineStrict whether the deadline also runs while a command waits behind others
public record Timing(
        Duration deadline,
        RetryPolicy undecided,
        RetryPolicy mustSucceed,
        Map<String, RetryPolicy> steps,
        boolean isDeadlineStrict) {
    /// A five-minute deadline that is not strict, 4 attempts in 130 seconds before the pivot, and otherwise 20 in about
    /// 80 minutes.
    public static final Timing DEFAULT = new Timing(
            Duration.ofMinutes(5),
            new RetryPolicy(Duration.ofSeconds(10), Duration.ofSeconds(60), 4),
            new RetryPolicy(Duration.ofSeconds(10), Duration.ofMinutes(5), 20),
            Map.of(),
            false);

    public Timing {
        steps = Map.copyOf(steps);
        if (!deadline.isPositive()) {
            throw new IllegalArgumentException("a saga's deadline must be positive but is " + deadline);
        }
    }

    /// Creates a timing with a strict deadline.
    public Timing(Duration deadline, RetryPolicy undecided, RetryPolicy mustSucceed, Map<String, RetryPolicy> steps) {
        this(deadline, undecided, mustSucceed, steps, true);
    }

    /// Creates a timing with a strict deadline, and without policies for individual steps.
    public Timing(Duration deadline, RetryPolicy undecided, RetryPolicy mustSucceed) {
        this(deadline, undecided, mustSucceed, Map.of());
    }

    /// Returns a copy with this deadline, which is strict.
    public Timing withDeadline(Duration strict) {
        return new Timing(strict, undecided, mustSucceed, steps);
    }

    /// Returns a copy with other policies, and the same deadline.
    public Timing withPolicies(RetryPolicy beforePivot, RetryPolicy otherwise) {
        return new Timing(deadline, beforePivot, otherwise, steps, isDeadlineStrict);
    }

    /// Returns a copy in which the action of this step has a policy of its own.
    public Timing withStep(String step, RetryPolicy policy) {
        var policies = new HashMap<>(steps);
        policies.put(step, policy);
        return new Timing(deadline, undecided, mustSucceed, policies, isDeadlineStrict);
    }

    RetryPolicy ofAction(String step, boolean decided) {
        return steps.getOrDefault(step, decided ? mustSucceed : undecided);
    }
}
