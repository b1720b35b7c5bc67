package io.highwater.relay;

import io.highwater.catalog.ServiceCatalog;
import java.util.HashMap;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/// Adds a built-in source for each database in `services.yml`, with the lowest precedence.
public final class CatalogSources implements EnvironmentPostProcessor {
    /// Set in the relay's `application.yml`. A configuration that replaces this file has only its own sources.
    private static final String ENABLED = "highwater.catalog.relay-sources";

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (environment.getProperty(ENABLED, Boolean.class, false)) {
            var properties = new HashMap<String, Object>();
            for (String database : ServiceCatalog.current().databases()) {
                String source = SourceVariables.SOURCES + "." + database;
                properties.put(source + ".database", database);
                properties.put(source + ".built-in", true);
            }
            environment.getPropertySources().addLast(new MapPropertySource(ServiceCatalog.FILE, properties));
        }
    }
}
