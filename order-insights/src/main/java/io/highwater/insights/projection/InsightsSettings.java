package io.highwater.insights.projection;

import io.highwater.insights.topology.StateStores;
import io.highwater.kafka.internal.AccessSettings;
import io.highwater.kafka.internal.Complaint;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param kafka the Kafka credentials, in the format of [AccessSettings]
@ConfigurationProperties("highwater")
record InsightsSettings(
        String bootstrapServers,
        @DefaultValue Map<String, String> kafka,
        @DefaultValue NewTopics topics,
        Own insights) {
    /// Topic settings with the other services' defaults, since the first to start creates the source topic.
    record NewTopics(
            @DefaultValue("6") int partitions,
            @DefaultValue("-1") short replicationFactor) {}

    /// @param remember how long duplicate events are detected; zero is forever
    /// @param step the interval at which progress and generations are checked
    /// @param advertisedHost the host at which other instances reach this one
    /// @param streams the Kafka Streams properties
    record Own(
            String stateDirectory,
            Duration grace,
            Duration remember,
            Duration step,
            String advertisedHost,
            Map<String, String> streams) {
        Own {
            if (grace.isNegative() || grace.compareTo(StateStores.MINUTES_KEPT) > 0) {
                throw new IllegalArgumentException("highwater.insights.grace must be from 0s to 7d but is " + grace);
            }
            if (remember.isNegative()) {
                throw new IllegalArgumentException(
                        "highwater.insights.remember must not be negative but is " + remember);
            }
        }
    }

    Map<String, Object> client() {
        var login = new HashMap<>(kafka);
        login.values().removeIf(String::isBlank);
        var client = new HashMap<String, Object>(AccessSettings.clientProperties(login));
        client.put("bootstrap.servers", bootstrapServers);
        return client;
    }

    /// Describes a failed cluster call and its remedy, for an operator.
    String explain(Throwable thrown) {
        return Complaint.of(
                thrown, bootstrapServers, String.valueOf(client().getOrDefault("security.protocol", "PLAINTEXT")));
    }
}
