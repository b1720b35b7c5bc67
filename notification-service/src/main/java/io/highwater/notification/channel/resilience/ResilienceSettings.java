package io.highwater.notification.channel.resilience;

import io.highwater.notification.channel.Provider;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Limits towards each provider, under `highwater.notification.guard`.
///
/// @param concurrentCalls     calls under way per provider
/// @param callsPerSecond      new calls per provider and second, fake providers included
/// @param defaultCallsPerSecond the same without that setting, for real providers only
/// @param timeLimit           a call without an answer for so long has an unknown outcome
/// @param failureRatePercent  share of failed calls at which the circuit opens
/// @param minimumCalls        calls that are seen before the circuit may open
/// @param openFor             how long an open circuit lets nothing through
@ConfigurationProperties("highwater.notification.guard")
public record ResilienceSettings(
        @DefaultValue("8") int concurrentCalls,
        @Nullable Integer callsPerSecond,
        @DefaultValue("100") int defaultCallsPerSecond,
        @DefaultValue("5s") Duration timeLimit,
        @DefaultValue("60") int failureRatePercent,
        @DefaultValue("10") int minimumCalls,
        @DefaultValue("3s") Duration openFor) {
    /// More than any process makes.
    private static final int NO_LIMIT = 1_000_000;

    int callsPerSecondOf(Provider provider) {
        return Objects.requireNonNullElse(callsPerSecond, provider.hasRateLimit() ? defaultCallsPerSecond : NO_LIMIT);
    }
}
