package io.highwater.listeners;

import io.highwater.listeners.internal.retry.RetryPolicy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;

/// Back-off between the attempts of a message. A null component is not set.
///
/// @param delay Delay before the first retry. 200ms by default.
/// @param multiplier Factor from one delay to the next. 2 by default.
/// @param maxDelay Maximum delay. By default 5s, or 25 times the delay if that is more.
/// @param jitter Maximum random change of the first delay. It grows with later delays. None by default.
record BackOffSettings(
        @Nullable Duration delay,
        @Nullable Double multiplier,
        @Nullable Duration maxDelay,
        @Nullable Duration jitter) {
    private static final Duration LIMIT = Duration.ofDays(1);

    BackOffSettings orElse(BackOffSettings inherited) {
        return new BackOffSettings(
                delay == null ? inherited.delay : delay,
                multiplier == null ? inherited.multiplier : multiplier,
                maxDelay == null ? inherited.maxDelay : maxDelay,
                jitter == null ? inherited.jitter : jitter);
    }

    /// @param prefix the property prefix of these settings, for error messages
    RetryPolicy.Delays toDelays(String prefix) {
        requireInRange(prefix + ".delay", delay);
        requireInRange(prefix + ".max-delay", maxDelay);
        requireInRange(prefix + ".jitter", jitter);
        Assert.isTrue(multiplier == null || multiplier >= 1, prefix + ".multiplier must be at least 1");
        Assert.isTrue(
                delay == null || maxDelay == null || maxDelay.compareTo(delay) >= 0,
                prefix + ".max-delay must be at least the delay");
        var defaults = RetryPolicy.Delays.DEFAULT;
        var initial = Objects.requireNonNullElse(delay, defaults.initial());
        var scaledMax = initial.multipliedBy(defaults.max().dividedBy(defaults.initial()));
        return new RetryPolicy.Delays(
                initial,
                Objects.requireNonNullElse(multiplier, defaults.multiplier()),
                Objects.requireNonNullElse(maxDelay, Collections.max(List.of(defaults.max(), scaledMax))),
                Objects.requireNonNullElse(jitter, defaults.jitter()));
    }

    private static void requireInRange(String name, @Nullable Duration value) {
        Assert.isTrue(
                value == null || (!value.isNegative() && value.compareTo(LIMIT) <= 0), name + " must be from 0 to 24h");
    }
}
