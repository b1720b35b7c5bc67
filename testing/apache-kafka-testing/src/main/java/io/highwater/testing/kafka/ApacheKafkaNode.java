package io.highwater.testing.kafka;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// An Apache Kafka process that is both broker and controller. It keeps its ports when it is restarted.
///
/// Thread-safety: none; the owner of the cluster uses it.
public final class ApacheKafkaNode {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration BETWEEN_QUESTIONS = Duration.ofMillis(100);
    /// Timeout of the readiness probe. It must cover a TLS handshake, which can take seconds on a busy machine.
    private static final int ANSWER_WITHIN_MS = 15_000;

    private static final int MOST_REPLICAS = 3;

    private final int id;
    private final int clientPort;
    private final int internalPort;
    private final int controllerPort;
    private final ApacheKafkaSettings settings;
    private final Path directory;
    private @Nullable Process process;

    ApacheKafkaNode(int id, List<Integer> ports, ApacheKafkaSettings settings) {
        this.id = id;
        this.clientPort = ports.get(0);
        this.internalPort = ports.get(1);
        this.controllerPort = ports.get(2);
        this.settings = settings;
        this.directory = settings.directory().resolve("node-" + id);
    }

    public int id() {
        return id;
    }

    /// Returns the client listener's `host:port`.
    public String address() {
        return "127.0.0.1:" + clientPort;
    }

    /// Returns the controller listener's `host:port`, for other controllers and for tools.
    public String controllerAddress() {
        return "127.0.0.1:" + controllerPort;
    }

    /// Returns the data directory, which has a folder `<topic>-<partition>/` of segments for each partition.
    public Path data() {
        return directory.resolve("data");
    }

    /// Returns the path of the node's `server.properties`.
    public Path configuration() {
        return directory.resolve("server.properties");
    }

    /// Returns the node's log file, which covers all of its starts.
    public Path log() {
        return directory.resolve("server.log");
    }

    public long pid() {
        return running().pid();
    }

    public boolean isRunning() {
        return process != null && process.isAlive();
    }

    /// Starts the node, and returns when it responds as a cluster member. This needs a majority of the nodes.
    public void start() throws IOException, InterruptedException {
        launch();
        awaitAnswer(TIMEOUT);
    }

    /// Kills the process with SIGKILL, and waits for it to exit.
    public void kill() {
        running().destroyForcibly().onExit().join();
    }

    /// Stops the process gracefully, and kills it if it has not exited after 30 s.
    public void stop() {
        requestStop();
        awaitStop();
    }

    /// Returns the command that starts the node, for callers that manage the process themselves.
    public ProcessBuilder command() {
        var command = PublishedJars.command(
                settings.jvmArguments(),
                settings.plugins(),
                "kafka.Kafka",
                configuration().toString());
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
    }

    void configure(List<ApacheKafkaNode> voters) throws IOException {
        Files.createDirectories(directory);
        writeConfiguration(voters);
    }

    /// @param voters the initial controllers of the cluster
    void format(List<ApacheKafkaNode> voters) throws IOException, InterruptedException {
        if (Files.exists(data().resolve("meta.properties"))) {
            return;
        }
        var arguments = new ArrayList<>(List.of(
                "format",
                "--cluster-id",
                settings.clusterId(),
                "--config",
                configuration().toString()));
        if (!settings.hasStaticVoters()) {
            arguments.addAll(List.of("--initial-controllers", joined(voters, ApacheKafkaNode::voter)));
        }
        arguments.addAll(settings.formatArguments());
        PublishedJars.run(
                directory.resolve("format.log"),
                List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                settings.plugins(),
                "kafka.tools.StorageTool",
                arguments.toArray(String[]::new));
    }

    void launch() throws IOException {
        if (!isRunning()) {
            process = command().start();
        }
    }

    void awaitAnswer(Duration timeout) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!answers()) {
            if (!isRunning()) {
                throw new IOException("node %s ended with exit code %s; its log is %s:%n%s"
                        .formatted(id, running().exitValue(), log(), Files.readString(log())));
            }
            if (System.nanoTime() > deadline) {
                throw new IOException("node %s did not answer at %s within %s s; its log is %s"
                        .formatted(id, address(), timeout.toSeconds(), log()));
            }
            TimeUnit.NANOSECONDS.sleep(BETWEEN_QUESTIONS.toNanos());
        }
    }

    void requestStop() {
        if (process != null) {
            process.destroy();
        }
    }

    void awaitStop() {
        if (process == null) {
            return;
        }
        try {
            if (!process.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private Process running() {
        if (process == null) {
            throw new IllegalStateException("node %s was never started".formatted(id));
        }
        return process;
    }

    /// Returns whether this node's `describeCluster` response lists the node as a broker.
    private boolean answers() throws InterruptedException {
        var client = new HashMap<String, Object>(settings.clientProperties());
        client.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, address());
        client.putIfAbsent(AdminClientConfig.SECURITY_PROTOCOL_CONFIG, settings.clientProtocol());
        client.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, ANSWER_WITHIN_MS);
        client.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, ANSWER_WITHIN_MS);
        if (!PortProbe.isOpen(clientPort)) {
            return false; // the admin client would log a warning for every attempt
        }
        try (var admin = Admin.create(client)) {
            return admin.describeCluster().nodes().get().stream().anyMatch(node -> node.id() == id);
        } catch (ExecutionException | KafkaException e) {
            return false;
        }
    }

    /// Returns this node's entry for `--initial-controllers`. A dynamic quorum needs an arbitrary directory id.
    private String voter() {
        String directoryId = new Uuid(settings.clusterId().hashCode(), id).toString();
        return "%s@%s:%s".formatted(id, controllerAddress(), directoryId);
    }

    private static String joined(List<ApacheKafkaNode> nodes, Function<ApacheKafkaNode, String> part) {
        return nodes.stream().map(part).collect(Collectors.joining(","));
    }

    private void writeConfiguration(List<ApacheKafkaNode> voters) throws IOException {
        int replicas = Math.min(settings.nodes(), MOST_REPLICAS);
        String minIsr = String.valueOf(Math.max(1, replicas - 1));
        var properties = new Properties();
        properties.setProperty("process.roles", "broker,controller");
        properties.setProperty("node.id", String.valueOf(id));
        if (settings.hasStaticVoters()) {
            properties.setProperty(
                    "controller.quorum.voters", joined(voters, node -> node.id() + "@" + node.controllerAddress()));
        } else {
            properties.setProperty(
                    "controller.quorum.bootstrap.servers", joined(voters, ApacheKafkaNode::controllerAddress));
        }
        properties.setProperty("controller.listener.names", "CONTROLLER");
        properties.setProperty("inter.broker.listener.name", "INTERNAL");
        properties.setProperty(
                "listener.security.protocol.map",
                "CLIENT:%s,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT".formatted(settings.clientProtocol()));
        properties.setProperty(
                "listeners",
                "CLIENT://127.0.0.1:%s,INTERNAL://127.0.0.1:%s,CONTROLLER://127.0.0.1:%s"
                        .formatted(clientPort, internalPort, controllerPort));
        properties.setProperty(
                "advertised.listeners",
                "CLIENT://127.0.0.1:%s,INTERNAL://127.0.0.1:%s".formatted(clientPort, internalPort));
        properties.setProperty("log.dirs", data().toString());
        properties.setProperty("default.replication.factor", String.valueOf(replicas));
        properties.setProperty("offsets.topic.replication.factor", String.valueOf(replicas));
        properties.setProperty("transaction.state.log.replication.factor", String.valueOf(replicas));
        properties.setProperty("transaction.state.log.min.isr", minIsr);
        properties.setProperty("share.coordinator.state.topic.replication.factor", String.valueOf(replicas));
        properties.setProperty("share.coordinator.state.topic.min.isr", minIsr);
        properties.putAll(settings.properties());
        try (Writer writer = Files.newBufferedWriter(configuration())) {
            properties.store(writer, null);
        }
    }
}
