package io.highwater.broker.core.controller.config;

import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Resolves the effective value of a config: the resource's own value, else the broker's value of a synonym, else the
/// default.
///
/// @param own the configs set on the resource
/// @param broker the dynamic configs of this broker
/// @param allBrokers the dynamic cluster-wide broker defaults
/// @param staticBroker the static configs of this broker
public record EffectiveConfig(
        Map<String, String> own,
        Map<String, String> broker,
        Map<String, String> allBrokers,
        Map<String, String> staticBroker) {
    public EffectiveConfig {
        own = Map.copyOf(own);
        broker = Map.copyOf(broker);
        allBrokers = Map.copyOf(allBrokers);
        staticBroker = Map.copyOf(staticBroker);
    }

    /// A config value and its source.
    ///
    /// @param name the key under which the value was set: the config's own key or a synonym
    public record Value(String name, @Nullable String value, ConfigSource source) {}

    /// Returns the effective value of a topic config.
    public Value ofTopic(Setting<?> setting) {
        var set = own.get(setting.name());
        if (set != null) {
            return new Value(setting.name(), set, ConfigSource.DYNAMIC_TOPIC_CONFIG);
        }
        for (var synonym : setting.synonyms()) {
            var found = ofBroker(synonym.key());
            if (found.isPresent()) {
                var value = found.get().value();
                return new Value(
                        synonym.key(),
                        value == null ? null : synonym.convert(value),
                        found.get().source());
            }
        }
        return new Value(setting.name(), setting.defaultText(), ConfigSource.DEFAULT_CONFIG);
    }

    /// Returns the broker's dynamic or static value of this config, or empty if it is not set.
    public Optional<Value> ofBroker(String name) {
        return settings(List.of(name)).stream().findFirst();
    }

    /// Returns all broker values for these keys in order of precedence: by source, and then by key.
    public List<Value> settings(List<String> names) {
        var settings = new ArrayList<Value>();
        addSettings(settings, names, broker, ConfigSource.DYNAMIC_BROKER_CONFIG);
        addSettings(settings, names, allBrokers, ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
        addSettings(settings, names, staticBroker, ConfigSource.STATIC_BROKER_CONFIG);
        return settings;
    }

    private static void addSettings(
            List<Value> settings, List<String> names, Map<String, String> values, ConfigSource source) {
        for (var name : names) {
            var value = values.get(name);
            if (value != null) {
                settings.add(new Value(name, value, source));
            }
        }
    }

    /// Returns all effective topic configs, by key.
    public Map<String, String> topic() {
        var values = new HashMap<String, String>();
        for (var setting : Settings.ofTopics().all()) {
            var value = ofTopic(setting).value();
            if (value != null) {
                values.put(setting.name(), value.trim());
            }
        }
        return values;
    }
}
