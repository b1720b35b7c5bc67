package io.highwater.console.kafka;

import io.highwater.console.reading.ProblemException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.springframework.stereotype.Component;

/// The settings of brokers and topics.
@Component
public final class Configurations {
    private final Clients clients;

    /// @param source where the value comes from, in Kafka's words: `DYNAMIC_TOPIC_CONFIG`
    public record Setting(String name, String text, String source, boolean isDefault) {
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

    public List<Setting> ofTopic(String name) {
        return of(new ConfigResource(ConfigResource.Type.TOPIC, name));
    }

    public List<Setting> ofBroker(int id) {
        // The client would wait for a broker with this id to appear.
        if (clients.admin(admin -> admin.describeCluster().nodes().get()).stream()
                .noneMatch(node -> node.id() == id)) {
            throw ProblemException.missing("Broker %s is not in the cluster now.".formatted(id));
        }
        return of(new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id)));
    }

    /// What was set comes before the defaults.
    private List<Setting> of(ConfigResource resource) {
        var configs = clients.admin(
                admin -> admin.describeConfigs(List.of(resource)).all().get());
        return configs.values().stream()
                .flatMap(config -> config.entries().stream())
                .map(Setting::of)
                .sorted(Comparator.comparing(Setting::isDefault).thenComparing(Setting::name))
                .toList();
    }
}
