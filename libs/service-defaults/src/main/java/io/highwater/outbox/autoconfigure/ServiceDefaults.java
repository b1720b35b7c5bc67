package io.highwater.outbox.autoconfigure;

import io.highwater.kafka.internal.AccessSettings;
import io.highwater.platform.internal.LocalPasswords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.ResourcePropertySource;

/// Adds the default settings of all services at the lowest precedence, so that a service configures only its own
/// specifics. Each service must set `highwater.database`.
final class ServiceDefaults implements EnvironmentPostProcessor {
    private static final List<String> FILES = List.of("highwater-service.properties", "highwater-log.properties");
    private static final String ACCESS = "highwater.kafka";

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        environment.getPropertySources().addLast(new MapPropertySource(ACCESS, kafkaAccess(environment)));
        try {
            for (var file : FILES) {
                environment.getPropertySources().addLast(new ResourcePropertySource(new ClassPathResource(file)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        environment.getPropertySources().addLast(new LocalLogin(LocalPasswords.find(), environment));
    }

    /// Maps `highwater.kafka.*` to `spring.kafka.properties.*`, which apply to every client that Spring creates.
    private static Map<String, Object> kafkaAccess(ConfigurableEnvironment environment) {
        var settings = new LinkedHashMap<String, String>();
        Binder.get(environment)
                .bind(ACCESS, Bindable.mapOf(String.class, String.class))
                .orElseGet(Map::of)
                .forEach((name, value) -> {
                    if (!value.isBlank()) {
                        settings.put(name, value);
                    }
                });
        var properties = new LinkedHashMap<String, Object>();
        AccessSettings.clientProperties(settings)
                .forEach((name, value) -> properties.put("spring.kafka.properties." + name, value));
        return properties;
    }
}
