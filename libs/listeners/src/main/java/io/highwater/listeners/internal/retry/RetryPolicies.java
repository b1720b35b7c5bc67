package io.highwater.listeners.internal.retry;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.kafka.listener.MessageListenerContainer;

/// The [RetryPolicy] of each listener.
///
/// @param overrides the policies of individual listeners, by listener id or group
public record RetryPolicies(RetryPolicy defaults, Map<String, RetryPolicy> overrides) {
    public RetryPolicy of(MessageListenerContainer container) {
        return overrides.isEmpty()
                ? defaults
                : overrideOf(container).map(overrides::get).orElse(defaults);
    }

    /// Returns the key of the override that applies to the container.
    public Optional<String> overrideOf(MessageListenerContainer container) {
        return overrideOf(container, overrides.keySet());
    }

    /// Finds the container's id or group in `keys`. Environment variables lose case and punctuation.
    public static Optional<String> overrideOf(MessageListenerContainer container, Set<String> keys) {
        return Stream.concat(Stream.of(container.getListenerId()), Stream.ofNullable(container.getGroupId()))
                .flatMap(name -> Stream.of(name, name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "")))
                .filter(keys::contains)
                .findFirst();
    }
}
