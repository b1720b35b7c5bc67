package io.highwater.orchestrator.order;

import io.highwater.saga.engine.RetryPolicy;
import io.highwater.saga.engine.Timing;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The deadline and the retry policies of the sagas, under `highwater.saga.order`.
///
/// @param deadline    time in which an order must reach the capture of its payment, or be rejected as `TIMED_OUT`.
///     If unset, it is five minutes, and does not run while a command waits behind others
/// @param undecided   retry policy for the reservation and the authorisation; by default four attempts in 130 seconds
/// @param mustSucceed retry policy for all other commands; by default over an hour until the saga needs an operator
/// @param steps       retry policies that override these for single actions, by step name
@ConfigurationProperties("highwater.saga.order")
record OrderSagaSettings(
        @Nullable Duration deadline,
        @DefaultValue Undecided undecided,
        @DefaultValue MustSucceed mustSucceed,
        @DefaultValue Map<String, MustSucceed> steps) {

    /// @param first    the first reply timeout, which doubles with each attempt
    /// @param longest  the maximum reply timeout
    /// @param attempts the maximum number of times that the command is sent
    record Undecided(
            @DefaultValue("10s") Duration first,
            @DefaultValue("60s") Duration longest,
            @DefaultValue("4") int attempts) {}

    /// A retry policy like [Undecided], with more attempts by default.
    record MustSucceed(
            @DefaultValue("10s") Duration first,
            @DefaultValue("5m") Duration longest,
            @DefaultValue("20") int attempts) {
        RetryPolicy retryPolicy() {
            return new RetryPolicy(first, longest, attempts);
        }
    }

    Timing timing() {
        var bySteps = steps.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, step -> step.getValue().retryPolicy()));
        return new Timing(
                Objects.requireNonNullElse(deadline, Timing.DEFAULT.deadline()),
                new RetryPolicy(undecided.first(), undecided.longest(), undecided.attempts()),
                mustSucceed.retryPolicy(),
                bySteps,
                deadline != null);
    }
}
