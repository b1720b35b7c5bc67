package io.highwater.relay;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/// Supports multi-word source names in environment variables, as in `HIGHWATER_RELAY_SOURCES_LOAN_SERVICE_URL`. Spring
/// Boot expects a single word as a map key, and would ignore that variable.
public final class SourceVariables implements EnvironmentPostProcessor {
    static final ConfigurationPropertyName SOURCES = ConfigurationPropertyName.of("highwater.relay.sources");
    static final List<String> SETTINGS =
            List.of("url", "host", "port", "database", "user", "password", "table", "publication", "slot", "enabled");
    private static final Pattern VARIABLE =
            Pattern.compile("highwater_relay_sources_(\\w+_\\w+)_(%s)".formatted(String.join("|", SETTINGS)));

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        var sources = environment.getPropertySources();
        if (sources.get(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME)
                instanceof MapPropertySource variables) {
            var properties = new HashMap<String, Object>();
            variables.getSource().forEach((variable, value) -> {
                var parts = VARIABLE.matcher(variable.toLowerCase(Locale.ROOT));
                if (parts.matches()) {
                    properties.put(
                            "%s.%s.%s".formatted(SOURCES, spelling(parts.group(1), environment), parts.group(2)),
                            value);
                }
            });
            sources.addAfter(variables.getName(), new MapPropertySource("sourceVariables", properties));
        }
    }

    /// Returns the spelling of a matching configured source, because the slot and offset depend on the exact name.
    private static String spelling(String words, ConfigurableEnvironment environment) {
        var source = SOURCES.append(words.replace("_", ""));
        return StreamSupport.stream(
                        ConfigurationPropertySources.get(environment).spliterator(), false)
                .flatMap(given ->
                        given instanceof IterableConfigurationPropertySource names ? names.stream() : Stream.empty())
                .filter(source::isParentOf)
                .map(name -> name.getElement(SOURCES.getNumberOfElements(), ConfigurationPropertyName.Form.ORIGINAL))
                .findFirst()
                .orElse(words);
    }
}
