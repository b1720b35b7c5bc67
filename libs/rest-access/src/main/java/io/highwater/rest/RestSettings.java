package io.highwater.rest;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/// Who may call what. A route is `/path/**` or `METHOD /path/**`; one that is not listed is for operators.
///
/// @param publicRoutes   routes that need no token
/// @param customerRoutes routes that need any valid token
/// @param open           whether other machines may reach a service without tokens, as behind a gateway
/// @param hosts          names to which a service without tokens answers, besides localhost, IP addresses and its
///                       application's name; `*` is any name
/// @param origins        sites whose pages may send changes to a service without tokens, as `https://shop.example`
/// @param anyAudience    whether tokens are accepted whatever their audience, for an issuer that names none
@ConfigurationProperties("highwater.rest")
record RestSettings(
        @DefaultValue List<String> publicRoutes,
        @DefaultValue List<String> customerRoutes,
        @DefaultValue("false") boolean open,
        @DefaultValue List<String> hosts,
        @DefaultValue List<String> origins,
        @DefaultValue("false") boolean anyAudience) {
    /// For the time before there are beans.
    static RestSettings of(Environment environment) {
        return Binder.get(environment).bindOrCreate("highwater.rest", RestSettings.class);
    }
}
