package io.highwater.runner.move;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.kafka.ClusterProbe;
import io.highwater.kafka.Complaint;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// A cluster and how to log in to it.
///
/// @param client client properties beside the address
public record ClusterAddress(String bootstrapServers, Map<String, String> client) {
    /// A platform that is moved is busy, and often on the same machine.
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    public ClusterAddress {
        client = Map.copyOf(client);
    }

    Map<String, Object> properties() {
        var properties = new HashMap<String, Object>(client);
        properties.put("bootstrap.servers", bootstrapServers);
        return properties;
    }

    /// Why the cluster cannot be used, and what to do; empty when it can.
    Optional<String> complaint() throws InterruptedException {
        return new ClusterProbe(bootstrapServers, client, TIMEOUT)
                .complaint(ServiceCatalog.current().firstTopic());
    }

    /// As [#complaint()] for a source, whose user needs no right to the platform's topics.
    Optional<String> connectionComplaint() throws InterruptedException {
        return new ClusterProbe(bootstrapServers, client, TIMEOUT).connectionComplaint();
    }

    /// What a client's exception says about the cluster.
    String complaint(Exception thrown) {
        return Complaint.of(thrown, bootstrapServers, client.getOrDefault("security.protocol", "PLAINTEXT"));
    }
}
