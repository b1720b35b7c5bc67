package io.highwater.system;

import java.util.Map;

/// The Kafka cluster that the platform runs on. The tests are the same for each.
interface Cluster extends AutoCloseable {
    /// Returns a name for the test's output and for the data folder.
    String name();

    /// Returns the runner's environment variables, which select the cluster by `HIGHWATER_BOOTSTRAP_SERVERS`.
    Map<String, String> environment();

    /// Kills and restarts, one at a time, each node that is not a process of the platform.
    default void killNodes() {}

    @Override
    default void close() {}

    /// Returns the cluster named by `HIGHWATER_BOOTSTRAP_SERVERS`, or else the one that the property
    /// `system.cluster` selects: `bundled` or `apache-kafka`.
    static Cluster asConfigured(java.nio.file.Path data) {
        String given = System.getenv().getOrDefault("HIGHWATER_BOOTSTRAP_SERVERS", "");
        if (!given.isEmpty()) {
            return new GivenCluster(given);
        }
        return switch (System.getProperty("system.cluster", "bundled")) {
            case "bundled" -> new BundledBrokers();
            case "apache-kafka" -> ApacheKafkaCluster.start(data, Integer.getInteger("apache.kafka.nodes", 1));
            case String other ->
                throw new IllegalArgumentException("system.cluster is bundled or apache-kafka but was " + other);
        };
    }
}
