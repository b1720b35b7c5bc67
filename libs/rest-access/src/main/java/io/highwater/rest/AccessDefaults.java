package io.highwater.rest;

import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/// A service listens on loopback unless it is told otherwise, and is reachable from elsewhere only with tokens.
public final class AccessDefaults implements EnvironmentPostProcessor {
    private static final String JWT = "spring.security.oauth2.resourceserver.jwt.";

    static boolean needsTokens(Environment environment) {
        return Stream.of("issuer-uri", "jwk-set-uri", "public-key-location")
                .anyMatch(key -> !environment.getProperty(JWT + key, "").isBlank());
    }

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        environment
                .getPropertySources()
                .addLast(new MapPropertySource("loopback", Map.of("server.address", "127.0.0.1")));
        if (needsTokens(environment)) {
            // Details quote errors, and an error may quote a row.
            environment
                    .getPropertySources()
                    .addFirst(new MapPropertySource(
                            "health-details",
                            Map.of(
                                    "management.endpoint.health.show-details",
                                    "when-authorized",
                                    "management.endpoint.health.roles",
                                    Caller.OPERATOR)));
            return;
        }
        // A container listens on all of its addresses. What counts is where its port is published.
        String address = environment.getProperty(
                "highwater.published-address", environment.getRequiredProperty("server.address"));
        if (!address.matches("localhost|127(\\.\\d+){3}|\\[?::1]?")
                && !RestSettings.of(environment).open()) {
            throw new InvalidConfigurationPropertyValueException(
                    "server.address",
                    address,
                    "other machines could reach this service without a token. Use the compose profile 'secure', or set %sissuer-uri, or set highwater.rest.open=true behind a gateway that checks logins"
                            .formatted(JWT));
        }
    }
}
