package io.highwater.broker.benchmarks.failover;

import io.highwater.testing.kafka.PublishedJars;
import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// A cluster of packaged Highwater brokers. Clients and nodes connect through [Links], so that a node can be
/// disconnected, or directly where network latency matters.
///
/// Thread-safety: none; one owner.
public final class HighwaterCluster implements Cluster {
    private static final int SECONDS_TO_STOP = 30;

    private final List<String> java;
    private final Path directory;
    private final List<String> settings;
    private final String clusterId = Uuid.randomUuid().toString();
    private final List<Integer> ports;
    private final @Nullable Links links;
    private final Map<Integer, Process> processes = new ConcurrentHashMap<>();

    private HighwaterCluster(List<String> java, int nodes, Path directory, boolean isDirect, List<String> settings)
            throws IOException {
        this.java = java;
        this.directory = directory;
        this.settings = settings;
        this.ports = ReservedPorts.take(nodes);
        this.links = isDirect ? null : new Links(ports, node -> processes.containsKey(node) ? pid(node) : -1);
    }

    /// Starts three nodes without waiting until they are ready.
    ///
    /// @param settings additional broker settings, as `key=value`
    public static HighwaterCluster start(Path jar, Path directory, String... settings) throws IOException {
        return start(new HighwaterCluster(shortLived(jar), NODES, directory, false, List.of(settings)));
    }

    /// Returns the command for a node that is killed every few seconds, where C2 would only waste CPU.
    static List<String> shortLived(Path jar) {
        return List.of(
                PublishedJars.java(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx160m",
                "-jar",
                jar.toString());
    }

    /// Starts nodes like [#start], but without [#links], so that no node can be disconnected.
    ///
    /// @param java the command that starts a node, without broker settings
    public static HighwaterCluster startDirect(List<String> java, int nodes, Path directory, List<String> settings)
            throws IOException {
        return start(new HighwaterCluster(java, nodes, directory, true, settings));
    }

    private static HighwaterCluster start(HighwaterCluster cluster) throws IOException {
        for (int node = 1; node <= cluster.nodes(); node++) {
            cluster.start(node);
        }
        return cluster;
    }

    @Override
    public String name() {
        return "highwater";
    }

    @Override
    public int nodes() {
        return ports.size();
    }

    @Override
    public String bootstrapServers() {
        return IntStream.rangeClosed(1, nodes()).mapToObj(this::address).collect(Collectors.joining(","));
    }

    /// Returns the node's advertised `host:port`.
    public String address(int node) {
        return "127.0.0.1:" + (links == null ? ports.get(node - 1) : links.port(node));
    }

    /// Returns the proxies in front of the nodes.
    public Links links() {
        return Objects.requireNonNull(links, "started without links");
    }

    @Override
    public long pid(int node) {
        return process(node).pid();
    }

    /// Returns the node's log output.
    public String output(int node) throws IOException {
        return Files.readString(output(directory.resolve("node-" + node)));
    }

    @Override
    public void kill(int node) {
        process(node).destroyForcibly().onExit().join();
    }

    /// Stops the node gracefully with SIGTERM.
    public void stop(int node) throws InterruptedException {
        process(node).destroy();
        if (!process(node).waitFor(SECONDS_TO_STOP, TimeUnit.SECONDS)) {
            throw new IllegalStateException("node %s did not stop within %s s".formatted(node, SECONDS_TO_STOP));
        }
    }

    @Override
    public void start(int node) throws IOException {
        Path home = Files.createDirectories(directory.resolve("node-" + node));
        String voters = IntStream.rangeClosed(1, nodes())
                .mapToObj(id -> id + "@" + address(id))
                .collect(Collectors.joining(","));
        var command = new ArrayList<>(java);
        var all = new ArrayList<>(List.of(
                "node.id=" + node,
                "listeners=PLAINTEXT://127.0.0.1:" + ports.get(node - 1),
                "advertised.listeners=PLAINTEXT://" + address(node),
                "controller.quorum.voters=" + voters,
                "highwater.cluster.id=" + clusterId,
                "highwater.http.port=-1",
                "log.dirs=" + home.resolve("data"),
                "default.replication.factor=" + nodes(),
                "min.insync.replicas=" + (nodes() / 2 + 1),
                "offsets.topic.replication.factor=" + nodes()));
        all.addAll(settings);
        all.forEach(setting -> command.addAll(List.of("--override", setting)));
        processes.put(
                node,
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(output(home).toFile()))
                        .start());
    }

    @Override
    public void close() {
        processes.values().forEach(Process::destroyForcibly);
        processes.values().forEach(process -> process.onExit().join());
        if (links != null) {
            links.close();
        }
    }

    private static Path output(Path home) {
        return home.resolve("broker.out");
    }

    private Process process(int node) {
        Process process = processes.get(node);
        if (process == null) {
            throw new IllegalStateException("node %s was never started".formatted(node));
        }
        return process;
    }
}
