package io.highwater.rest;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/// Access rules of the REST routes. A route is `/path/**` or `METHOD /path/**`; unlisted routes are for operators.
///
/// @param publicRoutes routes that need no token
/// @param customerRoutes routes that need any valid token
/// @param open whether other machines may reach a service without tokens, such as behind a gateway
/// @param hosts host names that a service without tokens accepts, besides localhost, IP addresses and its application
///     name; `*` allows any
/// @param origins origins that may send writes to a service without tokens, such as `https://app.example`
/// @param anyAudience whether tokens are accepted regardless of their audience, for an issuer that sets none
@ConfigurationProperties("highwater.rest")
record RestSettings(
        @DefaultValue List<String> publicRoutes,
        @DefaultValue List<String> customerRoutes,
        @DefaultValue("false") boolean open,
        @DefaultValue List<String> hosts,
        @DefaultValue List<String> origins,
        @DefaultValue("false") boolean anyAudience) {
    /// Binds the settings directly, for use before beans exist.
    static RestSettings of(Environment environment) {
        return Binder.get(environment).bindOrCreate("highwater.rest", RestSettings.class);
    }
}
