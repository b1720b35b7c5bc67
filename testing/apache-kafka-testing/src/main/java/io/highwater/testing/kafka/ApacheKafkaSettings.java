package io.highwater.testing.kafka;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What a cluster is made of. Everything that is not said here is Apache Kafka's default, except that internal topics
/// fit the number of nodes. Each `with…` changes these settings and returns them; a running cluster takes no notice
/// of that before its nodes start again.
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
    /// The log level is the one that Apache Kafka's start script configures. Clients can ask for it.
    private List<String> jvmArguments =
            List.of("-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dlog4j2.level=INFO");

    private ApacheKafkaSettings(Path directory) {
        this.directory = directory.toAbsolutePath().normalize();
    }

    /// One node on free ports, small enough to stand beside others.
    ///
    /// @param directory holds a folder `node-N` each, with configuration, data and log; formatted when it is new
    public static ApacheKafkaSettings in(Path directory) {
        return new ApacheKafkaSettings(directory);
    }

    /// @param count how many, each broker and controller in one; ids from 1
    public ApacheKafkaSettings withNodes(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("a cluster has at least one node but %s are asked for".formatted(count));
        }
        nodes = count;
        return this;
    }

    /// @param id 22 characters of base64; clusters that meet need different ones
    public ApacheKafkaSettings withClusterId(String id) {
        clusterId = id;
        return this;
    }

    /// @param port node N takes three in a row from `port + 3 * (N - 1)`, the first for clients
    public ApacheKafkaSettings withFirstPort(int port) {
        firstPort = port;
        return this;
    }

    /// @param protocol `PLAINTEXT`, `SASL_PLAINTEXT`, `SSL` or `SASL_SSL`, for clients only
    public ApacheKafkaSettings withClientProtocol(String protocol) {
        clientProtocol = protocol;
        return this;
    }

    /// Adds to every node's `server.properties`; wins over what is written there.
    public ApacheKafkaSettings withProperty(String name, String value) {
        properties.put(name, value);
        return this;
    }

    /// The configuration names the controllers (`controller.quorum.voters`), and they cannot be changed while the
    /// cluster runs.
    public ApacheKafkaSettings withStaticVoters() {
        staticVoters = true;
        return this;
    }

    /// Further arguments for the format tool, such as `--add-scram`.
    public ApacheKafkaSettings withFormatArguments(String... arguments) {
        formatArguments.addAll(List.of(arguments));
        return this;
    }

    /// With which a node is asked whether it is there: mechanism, user, trust store.
    public ApacheKafkaSettings withClientProperty(String name, String value) {
        clientProperties.put(name, value);
        return this;
    }

    /// Of every node, in place of those for a small one.
    public ApacheKafkaSettings withJvmArguments(String... arguments) {
        jvmArguments = List.of(arguments);
        return this;
    }

    /// Jars, or folders of classes, that the nodes have besides their own, such as a policy for new topics.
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

    /// 0: free ones.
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
