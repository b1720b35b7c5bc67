package io.highwater.broker.server.security.sasl;

import io.highwater.broker.core.controller.security.SecurityImage;
import io.highwater.broker.server.config.ListenerConfig;
import io.highwater.broker.settings.Settings;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/// The SASL mechanisms of one listener, by name, in the order of `sasl.enabled.mechanisms`.
public record Mechanisms(ListenerConfig config, Map<String, Mechanism> byName) {
    /// Creates a listener's mechanisms. May block on a request to an identity provider.
    ///
    /// @throws InvalidConfigurationException if a mechanism is misconfigured
    public static Mechanisms of(ListenerConfig config, Supplier<SecurityImage> users) {
        var byName = new LinkedHashMap<String, Mechanism>();
        config.get(Settings.SASL_ENABLED_MECHANISMS)
                .forEach(name -> byName.put(name, create(name, config.forMechanism(name), users, true)));
        return new Mechanisms(config, Collections.unmodifiableMap(byName));
    }

    /// Returns the client side of a mechanism, for logins to other nodes; see [Mechanism#provers].
    public static Function<String, Mechanism.Prover> provers(ListenerConfig config, String name) {
        return create(name, config.forMechanism(name), () -> SecurityImage.EMPTY, false)
                .provers();
    }

    private static Mechanism create(
            String name, ListenerConfig config, Supplier<SecurityImage> users, boolean accepts) {
        String handler = config.get(Settings.SASL_SERVER_HANDLER);
        if (!handler.isEmpty() && !handler.startsWith("org.apache.kafka.common.security.")) {
            throw config.unusable(
                    "sasl.server.callback.handler.class = %s: this broker loads no plug-ins".formatted(handler));
        }
        return switch (name) {
            case "PLAIN" -> new Plain(config, accepts);
            case "SCRAM-SHA-256" -> new Scram(ScramHash.SHA_256, config, users);
            case "SCRAM-SHA-512" -> new Scram(ScramHash.SHA_512, config, users);
            case "OAUTHBEARER" -> new OAuthBearer(config, accepts);
            case Kerberos.NAME -> new Kerberos(config);
            default ->
                throw config.unusable(
                        "there is no mechanism %s; known are PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER and GSSAPI"
                                .formatted(name));
        };
    }
}
