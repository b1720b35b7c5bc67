package io.highwater.testing.kafka;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Settings of an [ApacheKafka] cluster. All others are Apache Kafka's defaults, except that internal topics fit the
/// number of nodes. Each `with…` method modifies and returns this instance. A running cluster ignores changes until its
/// nodes restart.
public final class ApacheKafkaSettings {
    private final Path directory;
    private final Map<String, String> properties = new LinkedHashMap<>();
    private final Map<String, String> clientProperties = new LinkedHashMap<>();
    private final List<String> formatArguments = new ArrayList<>();
    private String clusterId = "MkU3OEVBNTcwNTJENDM2Qk";
    private int nodes = 1;
    private int firstPort;
    private boolean staticVoters;
    private String clientProtocol = "PLAINTEXT";
    private List<Path> plugins = List.of();
    /// Default JVM arguments. The log level, which clients can query, matches Apache Kafka's start script.
    private List<String> jvmArguments =
            List.of("-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dlog4j2.level=INFO");

    private ApacheKafkaSettings(Path directory) {
        this.directory = directory.toAbsolutePath().normalize();
    }

    /// Returns settings for one node on free ports, small enough to run alongside others.
    ///
    /// @param directory holds a folder `node-N` with each node's configuration, data and log; formatted if new
    public static ApacheKafkaSettings in(Path directory) {
        return new ApacheKafkaSettings(directory);
    }

    /// @param count the number of nodes, each both broker and controller; their ids start at 1
    public ApacheKafkaSettings withNodes(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("a cluster has at least one node but %s are asked for".formatted(count));
        }
        nodes = count;
        return this;
    }

    /// @param id 22 characters of base64; clusters that communicate with each other need different ids
    public ApacheKafkaSettings withClusterId(String id) {
        clusterId = id;
        return this;
    }

    /// @param port node N uses three consecutive ports from `port + 3 * (N - 1)`, the first one for clients
    public ApacheKafkaSettings withFirstPort(int port) {
        firstPort = port;
        return this;
    }

    /// @param protocol `PLAINTEXT`, `SASL_PLAINTEXT`, `SSL` or `SASL_SSL`; applies only to the client listener
    public ApacheKafkaSettings withClientProtocol(String protocol) {
        clientProtocol = protocol;
        return this;
    }

    /// Adds a property to every node's `server.properties`, overriding a generated value.
    public ApacheKafkaSettings withProperty(String name, String value) {
        properties.put(name, value);
        return this;
    }

    /// Uses a static quorum (`controller.quorum.voters`), whose controllers cannot change at run time.
    public ApacheKafkaSettings withStaticVoters() {
        staticVoters = true;
        return this;
    }

    /// Adds arguments for the format tool, such as `--add-scram`.
    public ApacheKafkaSettings withFormatArguments(String... arguments) {
        formatArguments.addAll(List.of(arguments));
        return this;
    }

    /// Sets a property of the admin client that probes the nodes, such as a SASL mechanism or a trust store.
    public ApacheKafkaSettings withClientProperty(String name, String value) {
        clientProperties.put(name, value);
        return this;
    }

    /// Sets the JVM arguments of every node, replacing the defaults for a small node.
    public ApacheKafkaSettings withJvmArguments(String... arguments) {
        jvmArguments = List.of(arguments);
        return this;
    }

    /// Sets extra jars or class folders for the nodes' class path, such as one with a topic creation policy.
    public ApacheKafkaSettings withPlugins(Path... jars) {
        plugins = List.of(jars);
        return this;
    }

    Path directory() {
        return directory;
    }

    String clusterId() {
        return clusterId;
    }

    int nodes() {
        return nodes;
    }

    /// Returns the first port, or 0 to use free ports.
    int firstPort() {
        return firstPort;
    }

    boolean hasStaticVoters() {
        return staticVoters;
    }

    String clientProtocol() {
        return clientProtocol;
    }

    Map<String, String> properties() {
        return Map.copyOf(properties);
    }

    List<String> formatArguments() {
        return List.copyOf(formatArguments);
    }

    Map<String, String> clientProperties() {
        return Map.copyOf(clientProperties);
    }

    List<Path> plugins() {
        return plugins;
    }

    List<String> jvmArguments() {
        return jvmArguments;
    }
}
