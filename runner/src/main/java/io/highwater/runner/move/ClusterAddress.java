package io.highwater.runner.move;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.kafka.internal.ClusterProbe;
import io.highwater.kafka.internal.Complaint;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// A Kafka cluster's address and credentials.
///
/// @param client the client properties other than `bootstrap.servers`
public record ClusterAddress(String bootstrapServers, Map<String, String> client) {
    /// A generous timeout, because the platform being moved is under load, and often on the same machine.
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    public ClusterAddress {
        client = Map.copyOf(client);
    }

    Map<String, Object> properties() {
        var properties = new HashMap<String, Object>(client);
        properties.put("bootstrap.servers", bootstrapServers);
        return properties;
    }

    /// Returns why the cluster is unusable and how to fix that, or empty if it is usable.
    Optional<String> complaint() throws InterruptedException {
        return new ClusterProbe(bootstrapServers, client, TIMEOUT)
                .complaint(ServiceCatalog.current().firstTopic());
    }

    /// Like [#complaint()], but checks only the connection: a source needs no access to platform topics.
    Optional<String> connectionComplaint() throws InterruptedException {
        return new ClusterProbe(bootstrapServers, client, TIMEOUT).connectionComplaint();
    }

    /// Translates a Kafka client exception into a message about this cluster.
    String complaint(Exception thrown) {
        return Complaint.of(thrown, bootstrapServers, client.getOrDefault("security.protocol", "PLAINTEXT"));
    }
}
