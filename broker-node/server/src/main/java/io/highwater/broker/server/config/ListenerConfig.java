package io.highwater.broker.server.config;

import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The settings of one listener: `listener.name.<listener>.<key>` overrides `<key>`. Immutable.
///
/// @param prefixes the key prefixes, most specific first
public record ListenerConfig(
        String name, SecurityProtocol protocol, List<String> prefixes, Map<String, String> values) {
    public ListenerConfig(String name, SecurityProtocol protocol, Map<String, String> values) {
        this(name, protocol, List.of("listener.name." + name.toLowerCase(Locale.ROOT) + "."), Map.copyOf(values));
    }

    public <T> T get(Setting<T> setting) {
        return own(setting).orElseGet(() -> setting.in(values));
    }

    /// Returns the value that is set under one of the prefixes, ignoring the plain key.
    public <T> Optional<T> own(Setting<T> setting) {
        return prefixes.stream()
                .flatMap(prefix -> Stream.ofNullable(values.get(prefix + setting.name())))
                .findFirst()
                .map(setting::parse);
    }

    /// Returns a copy in which `listener.name.<listener>.<mechanism>.<key>` takes precedence.
    public ListenerConfig forMechanism(String mechanism) {
        String prefix = prefixes.getLast();
        return new ListenerConfig(
                name, protocol, List.of(prefix + mechanism.toLowerCase(Locale.ROOT) + ".", prefix), values);
    }

    /// Returns a copy with this listener's dynamic settings, such as key stores and trust stores, applied.
    public ListenerConfig with(Map<String, String> dynamic) {
        var merged = new HashMap<>(values);
        dynamic.forEach((key, value) -> {
            if (key.startsWith(prefixes.getLast())
                    && Settings.ofOneListener(key)
                            .filter(setting -> !setting.isReadOnly())
                            .isPresent()) {
                merged.put(key, value);
            }
        });
        return new ListenerConfig(name, protocol, prefixes, Map.copyOf(merged));
    }

    /// Creates the exception for an invalid configuration of this listener.
    public InvalidConfigurationException unusable(String problem) {
        return new InvalidConfigurationException(List.of(this + ": " + problem));
    }

    /// Omits the values, which include passwords.
    @Override
    public String toString() {
        return "listener " + name;
    }
}
