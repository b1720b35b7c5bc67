package io.highwater.rest;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/// Applies secure defaults: a service listens on loopback unless configured otherwise, and other addresses require
/// tokens. Tokens must have the audience `highwater`, unless other audiences are configured.
final class AccessDefaults implements EnvironmentPostProcessor {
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
        Tokenless.noteStart(needsTokens(environment));
        if (needsTokens(environment)) {
            requireAudience(environment);
            // Health details contain error messages, which may quote a database row.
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
        // A container listens on all of its addresses, so check the address at which its port is published.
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

    /// Sets the default audience. Without one, Spring Security accepts the issuer's tokens for any application.
    private static void requireAudience(ConfigurableEnvironment environment) {
        List<String> audiences = Binder.get(environment)
                .bind(JWT + "audiences", Bindable.listOf(String.class))
                .orElseGet(List::of);
        if (audiences.isEmpty() && !RestSettings.of(environment).anyAudience()) {
            environment
                    .getPropertySources()
                    .addFirst(new MapPropertySource("audience", Map.of(JWT + "audiences", "highwater")));
        }
    }
}
