package io.highwater.listeners;

import io.highwater.listeners.internal.poll.TypedContainer;
import io.highwater.listeners.internal.retry.RetryPolicies;
import io.highwater.outbox.schema.SetupException;
import java.util.HashSet;
import java.util.List;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;

/// Reports settings under `highwater.listener.overrides` that would have no effect.
record OverridesCheck(RetryPolicies policies, Environment environment) {
    private static final Logger LOG = LoggerFactory.getLogger(OverridesCheck.class);
    private static final ConfigurationPropertyName PREFIX =
            ConfigurationPropertyName.of("highwater.listener.overrides");

    /// Rejects an unknown setting. Only warns of an unknown listener, which may be disabled or registered later.
    void run(List<TypedContainer> containers) {
        refuseUnknownSettings();
        var unused = new TreeSet<>(policies.overrides().keySet());
        containers.forEach(container -> policies.overrideOf(container).ifPresent(unused::remove));
        unused.forEach(name -> LOG.warn("{}.{} is not used: no typed listener has this id or group.", PREFIX, name));
    }

    /// Replaces Spring Boot's check, which rejects an environment variable with `MAX_DELAY` although it binds it.
    private void refuseUnknownSettings() {
        var bound = new HashSet<String>();
        Binder.get(environment)
                .bind(PREFIX, Bindable.mapOf(String.class, OverrideSettings.class), new AbstractBindHandler() {
                    @Override
                    public Object onSuccess(
                            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
                        bound.add(lettersOf(name));
                        return result;
                    }
                });
        for (var source : ConfigurationPropertySources.get(environment)) {
            if (source instanceof IterableConfigurationPropertySource names) {
                for (var name : names.filter(PREFIX::isAncestorOf)) {
                    if (!bound.contains(lettersOf(name))) {
                        throw new SetupException(name
                                + " is not a setting: a listener can have attempts, backoff,"
                                + " not-retryable-exceptions, outage-exceptions and concurrent-keys. Write a name with"
                                + " dots as [a.b], and in a variable without its punctuation.");
                    }
                }
            }
        }
    }

    /// Returns only the name's letters. That drops list indexes, as another property source may replace a list.
    private static String lettersOf(ConfigurationPropertyName name) {
        return name.toString().replaceAll("[^a-z]", "");
    }
}
