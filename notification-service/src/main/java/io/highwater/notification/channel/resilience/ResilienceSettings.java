package io.highwater.notification.channel.resilience;

import io.highwater.notification.channel.Provider;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Limits on the calls to each provider, under `highwater.notification.guard`.
///
/// @param concurrentCalls the maximum concurrent calls per provider
/// @param callsPerSecond the rate limit per provider, including fake providers
/// @param defaultCallsPerSecond the rate limit of real providers if `callsPerSecond` is not set
/// @param timeLimit the call timeout, after which the outcome is unknown
/// @param failureRatePercent the percentage of failed calls at which the circuit opens
/// @param minimumCalls the number of calls required before the circuit may open
/// @param openFor how long an open circuit rejects all calls
@ConfigurationProperties("highwater.notification.guard")
public record ResilienceSettings(
        @DefaultValue("8") int concurrentCalls,
        @Nullable Integer callsPerSecond,
        @DefaultValue("100") int defaultCallsPerSecond,
        @DefaultValue("5s") Duration timeLimit,
        @DefaultValue("60") int failureRatePercent,
        @DefaultValue("10") int minimumCalls,
        @DefaultValue("3s") Duration openFor) {
    /// A rate that no process reaches, in calls per second.
    private static final int NO_LIMIT = 1_000_000;

    int callsPerSecondOf(Provider provider) {
        return Objects.requireNonNullElse(callsPerSecond, provider.hasRateLimit() ? defaultCallsPerSecond : NO_LIMIT);
    }
}
