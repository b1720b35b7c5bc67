package io.highwater.listeners;

import io.highwater.listeners.internal.retry.RetryPolicy;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;

/// Overrides of the [ListenerSettings] for one listener. A null component is not set.
record OverrideSettings(
        @Nullable Integer attempts,
        @DefaultValue BackOffSettings backoff,
        @Nullable List<Class<? extends Throwable>> notRetryableExceptions,
        @Nullable List<Class<? extends Throwable>> outageExceptions,
        @Nullable Integer concurrentKeys) {
    /// @param prefix the property prefix of these settings, for error messages
    /// @throws IllegalArgumentException if a setting is invalid
    RetryPolicy toPolicy(String prefix, OverrideSettings inherited) {
        var policy = new RetryPolicy(
                Objects.requireNonNull(attempts == null ? inherited.attempts : attempts),
                backoff.orElse(inherited.backoff).toDelays(prefix + ".backoff"),
                Objects.requireNonNullElse(
                        notRetryableExceptions, without(inherited.notRetryableExceptions, outageExceptions)),
                Objects.requireNonNullElse(
                        outageExceptions, without(inherited.outageExceptions, notRetryableExceptions)));
        Assert.isTrue(policy.attempts() >= 1, prefix + ".attempts must be at least 1");
        requireExceptions(prefix + ".not-retryable-exceptions", policy.notRetryable());
        requireExceptions(prefix + ".outage-exceptions", policy.outages());
        for (var type : policy.outages()) {
            Assert.isTrue(
                    !policy.notRetryable().contains(type),
                    "%s.outage-exceptions and not-retryable-exceptions both have %s".formatted(prefix, type.getName()));
        }
        return policy;
    }

    /// Returns an inherited exception list without the classes that the override has moved to the other list.
    private static <T> List<T> without(@Nullable List<T> inherited, @Nullable List<T> moved) {
        return inherited == null
                ? List.of()
                : inherited.stream()
                        .filter(type -> moved == null || !moved.contains(type))
                        .toList();
    }

    /// Checks the elements: Spring Boot binds any class despite the type argument, and null for an empty name.
    private static void requireExceptions(String name, List<? extends @Nullable Class<?>> types) {
        for (Class<?> type : types) {
            Assert.isTrue(
                    type != null && Throwable.class.isAssignableFrom(type),
                    "%s must name exception classes, but has %s".formatted(name, type));
        }
    }
}
