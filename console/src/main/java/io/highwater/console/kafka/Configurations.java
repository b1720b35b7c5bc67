package io.highwater.console.kafka;

import io.highwater.console.reading.ProblemException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Reads the configuration of brokers and topics.
@Component
public final class Configurations {
    private static final Map<String, ChronoUnit> UNITS = Map.of(
            "ms",
            ChronoUnit.MILLIS,
            "seconds",
            ChronoUnit.SECONDS,
            "minutes",
            ChronoUnit.MINUTES,
            "hours",
            ChronoUnit.HOURS);

    private final Clients clients;

    /// @param source Kafka's name for the value's origin, such as `DYNAMIC_TOPIC_CONFIG`
    public record Setting(String name, String text, String source, boolean isDefault) {
        /// Returns the value as a duration, or null if it is not one.
        public @Nullable Duration duration() {
            var unit = UNITS.get(name.substring(name.lastIndexOf('.') + 1));
            return unit != null && isAmount() ? Duration.of(Long.parseLong(text), unit) : null;
        }

        /// Returns the value as a size in bytes, or 0 if it is not one.
        public long size() {
            return name.endsWith("bytes") && isAmount() ? Long.parseLong(text) : 0;
        }

        public boolean isUnlimited() {
            return text.equals(Long.toString(Long.MAX_VALUE)) || (name.contains("retention") && text.equals("-1"));
        }

        private boolean isAmount() {
            return text.matches("[1-9][0-9]{0,14}");
        }

        static Setting of(ConfigEntry entry) {
            return new Setting(
                    entry.name(),
                    entry.isSensitive() ? "(secret)" : Objects.toString(entry.value(), ""),
                    entry.source().name(),
                    entry.isDefault());
        }
    }

    Configurations(Clients clients) {
        this.clients = clients;
    }

    public List<Setting> ofTopic(String name, String nameContains) {
        return of(new ConfigResource(ConfigResource.Type.TOPIC, name), nameContains);
    }

    public List<Setting> ofBroker(int id, String nameContains) {
        // For an unknown id, describeConfigs would wait for the broker to appear.
        if (clients.admin(admin -> admin.describeCluster().nodes().get()).stream()
                .noneMatch(node -> node.id() == id)) {
            throw ProblemException.missing("Broker %s is not in the cluster now.".formatted(id));
        }
        return of(new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id)), nameContains);
    }

    /// Returns the matching settings, with overridden ones before defaults.
    private List<Setting> of(ConfigResource resource, String nameContains) {
        var configs = clients.admin(
                admin -> admin.describeConfigs(List.of(resource)).all().get());
        return configs.values().stream()
                .flatMap(config -> config.entries().stream())
                .filter(entry -> entry.name().contains(nameContains))
                .map(Setting::of)
                .sorted(Comparator.comparing(Setting::isDefault).thenComparing(Setting::name))
                .toList();
    }
}
