package io.highwater.platform.internal;

import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.ConfigurableEnvironment;

/// Stops the start if a removed setting is given, which would otherwise be ignored.
final class RemovedSettings implements EnvironmentPostProcessor {
    private static final Map<String, String> REMEDIES = Map.of(
            "highwater.jdbc.pipeline",
            "Set highwater.jdbc.metrics instead.",
            "highwater.listener.keep-dead-letters",
            "Dead letters stay unless their topic has a retention of its own.",
            "highwater.listener.max-batch-time",
            "Partitions and retries take turns after each transaction.",
            "highwater.listener.strict-payloads",
            "Payloads are always checked.",
            "highwater.outbox.read-back",
            "Payloads are always checked.",
            "highwater.saga.strict-data",
            "A saga's data is always checked.",
            "highwater.relay.topic-patience",
            "The relay holds the rows of a missing topic, and sends them later.");

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        REMEDIES.forEach((name, remedy) -> {
            var value = Binder.get(environment).bind(name, String.class).orElse("");
            if (!value.isBlank()) { // Docker Compose passes an unset variable as an empty one.
                throw new InvalidConfigurationPropertyValueException(
                        name, value, "This version has no such setting. " + remedy);
            }
        });
    }
}
