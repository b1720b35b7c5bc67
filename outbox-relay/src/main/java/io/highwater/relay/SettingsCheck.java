package io.highwater.relay;

import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.Source;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGProperty;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.context.properties.BoundConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.stereotype.Component;

/// Warns of each setting under `highwater.relay` that has no effect. Never logs values, which may be passwords.
@Component
class SettingsCheck implements InitializingBean {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsCheck.class);
    private static final ConfigurationPropertyName RELAY = SourceVariables.SOURCES.getParent();

    /// Client settings that cannot be overridden, because the guarantees depend on them; see `run/KafkaSink`.
    private static final Set<String> FIXED = Set.of(
            "bootstrap.servers",
            "client.id",
            "key.serializer",
            "value.serializer",
            "acks",
            "enable.idempotence",
            "delivery.timeout.ms",
            "max.block.ms",
            "linger.ms",
            "transactional.id",
            "transaction.timeout.ms");

    private final RelaySettings settings;
    private final BoundConfigurationProperties bound;
    private final Environment environment;

    SettingsCheck(RelaySettings settings, BoundConfigurationProperties bound, Environment environment) {
        this.settings = settings;
        this.bound = bound;
        this.environment = environment;
    }

    @Override
    public void afterPropertiesSet() {
        for (var given : ConfigurationPropertySources.get(environment)) {
            if (given instanceof IterableConfigurationPropertySource names) {
                var areVariables = given.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
                names.stream()
                        .filter(name -> RELAY.isAncestorOf(name) && !isBound(name, areVariables))
                        .filter(name -> !isEmpty(given.getConfigurationProperty(name)))
                        .forEach(SettingsCheck::unknown);
            }
        }
        settings.sources().forEach(this::checkSource);
        settings.enabledSources().forEach(SettingsCheck::checkUrl);
        settings.producer().keySet().forEach(SettingsCheck::checkClient);
    }

    /// Whether a property was bound. In an environment variable, an underscore matches a dot or a hyphen.
    private boolean isBound(ConfigurationPropertyName name, boolean isVariable) {
        return bound.getAll().keySet().stream()
                .anyMatch(known ->
                        known.equals(name) || (isVariable && letters(known).equals(letters(name))));
    }

    /// Whether a property is blank, which is how Docker Compose passes an unset variable.
    private static boolean isEmpty(@Nullable ConfigurationProperty property) {
        return property == null || property.getValue().toString().isBlank();
    }

    private static String letters(ConfigurationPropertyName name) {
        return name.toString().replaceAll("[^a-z0-9]", "");
    }

    private static void unknown(ConfigurationPropertyName name) {
        if (SourceVariables.SOURCES.isAncestorOf(name)) {
            LOG.warn("{} is ignored: a source has {}", name, String.join(", ", SourceVariables.SETTINGS));
        } else {
            LOG.warn("{} is ignored: the relay has no such setting", name);
        }
    }

    private void checkSource(String name, RelaySettings.SourceSettings own) {
        var hasAddress = own.host() != null
                || own.port() != null
                || (own.database() != null && !(own.builtIn() && own.database().equals(name)));
        if (own.url() != null && hasAddress) {
            LOG.warn("host, port and database of the source {} are ignored: it has a url", name);
        }
        var read = settings.enabledSources().stream()
                .filter(source -> source.name().equals(name))
                .findAny();
        if (read.filter(source -> differs(own.user(), source.user()) || differs(own.password(), source.password()))
                .isPresent()) {
            LOG.warn("user or password of the source {} is ignored: its url specifies a different one", name);
        }
        var isSetUp = hasAddress || own.user() != null || own.password() != null || own.slot() != null;
        if (read.isEmpty() && own.builtIn() && own.enabled() == null && isSetUp) {
            LOG.warn("the listed source {} is ignored, because another has a url; set its enabled to true", name);
        }
    }

    private static boolean differs(@Nullable String given, String used) {
        return given != null && !given.equals(used);
    }

    private static void checkUrl(Source source) {
        source.driverProperties().keySet().stream()
                .filter(name -> PGProperty.forName(name) == null)
                .forEach(name -> LOG.warn(
                        "PostgreSQL's driver does not know {} in the url of the source {}", name, source.name()));
    }

    private static void checkClient(String name) {
        if (FIXED.contains(name)) {
            LOG.warn("the client setting {} is ignored: the relay sets it itself", name);
        } else if (Stream.of(
                        ProducerConfig.configNames(), ConsumerConfig.configNames(), AdminClientConfig.configNames())
                .noneMatch(known -> known.contains(name))) {
            LOG.warn("Kafka's clients do not know the setting {}; only a plug-in can use it", name);
        }
    }
}
