package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.failover.ApacheCluster;
import io.highwater.broker.benchmarks.failover.Cluster;
import io.highwater.broker.benchmarks.failover.HighwaterCluster;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import io.highwater.testing.kafka.Certificates;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The clusters to compare, from the system properties `clusters`, `nodes` and `tls`. Both brokers use the JVM options
/// of their start scripts, and default settings except that they delete files immediately.
///
/// The cluster `highwater-alone` is one node that waits for neither disk nor followers: a baseline without the cost of
/// durability and replication. The path of a `broker-server.jar` selects another build.
///
/// @param certificates certificates for TLS with clients and between the nodes; empty for plaintext
public record Setup(List<String> clusters, int nodes, Optional<Certificates> certificates) {
    /// By default, the files of a deleted topic would fill the page cache for another minute.
    private static final Map<String, String> QUICK_DELETION = Map.of("log.segment.delete.delay.ms", "100");

    static Setup read() throws IOException, InterruptedException {
        return new Setup(
                List.of(System.getProperty("clusters", "highwater,apache-kafka").split(",", -1)),
                Integer.getInteger("nodes", Cluster.NODES),
                Boolean.getBoolean("tls")
                        ? Optional.of(Certificates.create(ScratchFolder.create("certificates"), "broker"))
                        : Optional.empty());
    }

    public Cluster start(String name) throws IOException, InterruptedException {
        Path directory = ScratchFolder.create("benchmark");
        if (name.endsWith(".jar")) {
            return highwater(name, directory, nodes, Map.of());
        }
        String jar = System.getProperty("broker.jar");
        return switch (name) {
            case "highwater" -> highwater(jar, directory, nodes, Map.of());
            case "highwater-page-cache" -> highwater(jar, directory, nodes, Map.of("flush.mode", "page-cache"));
            case "highwater-alone" -> highwater(jar, directory, 1, Map.of("flush.mode", "page-cache"));
            case "apache-kafka" -> apacheKafka(directory);
            default ->
                throw new IllegalArgumentException(
                        "clusters are highwater, highwater-page-cache, highwater-alone, apache-kafka and paths of jars, not "
                                + name);
        };
    }

    Map<String, String> client() {
        return certificates
                .map(made -> Map.of(
                        "security.protocol",
                        "SSL",
                        "ssl.truststore.location",
                        made.trustStore().toString(),
                        "ssl.truststore.password",
                        Certificates.PASSWORD))
                .orElse(Map.of());
    }

    private Cluster highwater(String jar, Path directory, int size, Map<String, String> more)
            throws IOException, InterruptedException {
        var node = new Highwater(Path.of(jar).toRealPath(), "");
        node.prepare(directory, 0);
        return HighwaterCluster.startDirect(
                node.java(),
                size,
                directory,
                Stream.of(QUICK_DELETION, tls("PLAINTEXT:SSL", "PLAINTEXT"), more)
                        .flatMap(settings -> settings.entrySet().stream())
                        .map(setting -> setting.getKey() + "=" + setting.getValue())
                        .toList());
    }

    private Cluster apacheKafka(Path directory) throws IOException, InterruptedException {
        var settings = ApacheKafkaSettings.in(directory)
                .withNodes(nodes)
                .withProperty("log.initial.task.delay.ms", "0")
                .withProperty("min.insync.replicas", String.valueOf(nodes / 2 + 1))
                .withJvmArguments(ApacheKafkaContestant.START_SCRIPT.toArray(String[]::new));
        tls("CLIENT:SSL,INTERNAL:SSL,CONTROLLER:SSL", "INTERNAL").forEach(settings::withProperty);
        QUICK_DELETION.forEach(settings::withProperty);
        client().forEach(settings::withClientProperty);
        return new ApacheCluster(settings);
    }

    private Map<String, String> tls(String protocols, String betweenNodes) {
        return certificates
                .map(made -> Map.of(
                        "listener.security.protocol.map",
                        protocols,
                        "inter.broker.listener.name",
                        betweenNodes,
                        "ssl.keystore.location",
                        made.keyStore("broker").toString(),
                        "ssl.keystore.password",
                        Certificates.PASSWORD,
                        "ssl.truststore.location",
                        made.trustStore().toString(),
                        "ssl.truststore.password",
                        Certificates.PASSWORD))
                .orElse(Map.of());
    }
}
