package io.highwater.outbox.consume.internal.failure;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.kafka.listener.MessageListenerContainer;

/// The [RetryPolicy] of each listener.
///
/// @param overrides by the id or the group of a listener
public record RetryPolicies(RetryPolicy defaults, Map<String, RetryPolicy> overrides) {
    public RetryPolicy of(MessageListenerContainer container) {
        return overrides.isEmpty()
                ? defaults
                : overrideOf(container).map(overrides::get).orElse(defaults);
    }

    /// The key of the override that applies.
    public Optional<String> overrideOf(MessageListenerContainer container) {
        return overrideOf(container, overrides.keySet());
    }

    /// The name of an environment variable has lost its case and punctuation.
    public static Optional<String> overrideOf(MessageListenerContainer container, Set<String> keys) {
        return Stream.concat(Stream.of(container.getListenerId()), Stream.ofNullable(container.getGroupId()))
                .flatMap(name -> Stream.of(name, name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "")))
                .filter(keys::contains)
                .findFirst();
    }
}
