package io.highwater.saga.engine;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;

/// The deadline of a saga and the [retry policies][RetryPolicy] of its steps.
///
/// @param deadline    of the whole saga until its pivot is sent; when it passes, the saga compensates. It begins
///                    anew after a [Wait]
/// @param undecided   for actions and local steps before the pivot
/// @param mustSucceed for the pivot, what follows it, compensations and the rejection: there is no other way out
/// @param steps       by step name, for actions whose policy differs from the above. Definitions may share a
///                    timing, so a name that one of them lacks is no error
@SuppressWarnings("deprecation") // The types of the components are released.
public record Timing(Duration deadline, Patience undecided, Patience mustSucceed, Map<String, Patience> steps) {
    /// Five minutes in all; four attempts in 130 seconds for an undecided action; else twenty in about 80 minutes.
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

    /// With the same policies for all steps.
    public Timing(Duration deadline, RetryPolicy undecided, RetryPolicy mustSucceed) {
        this(deadline, undecided, mustSucceed, Map.of());
    }

    /// With policies of their own for the actions of some steps.
    public Timing(Duration deadline, RetryPolicy undecided, RetryPolicy mustSucceed, Map<String, RetryPolicy> steps) {
        this(
                deadline,
                Patience.of(undecided),
                Patience.of(mustSucceed),
                steps.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, step -> Patience.of(step.getValue()))));
    }

    /// @deprecated use [#Timing(Duration, RetryPolicy, RetryPolicy)]
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public Timing(Duration deadline, Patience undecided, Patience mustSucceed) {
        this(deadline, undecided, mustSucceed, Map.of());
    }

    /// The policy for actions and local steps before the pivot.
    public RetryPolicy undecidedPolicy() {
        return undecided.policy();
    }

    /// The policy for the pivot, what follows it, compensations and the rejection.
    public RetryPolicy mustSucceedPolicy() {
        return mustSucceed.policy();
    }

    RetryPolicy ofAction(String step, boolean decided) {
        return steps.getOrDefault(step, decided ? mustSucceed : undecided).policy();
    }
}
