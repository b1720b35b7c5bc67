package io.highwater.broker.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The packaged broker, started with `java -jar broker-server.jar`. Keeps its port and data across restarts.
public final class BrokerProcess implements AutoCloseable {
    /// Setting that gives the controller a separate listener.
    public static final String CONTROLLER_LISTENER = "controller.listener.names=CONTROLLER";

    private static final Duration START = Duration.ofSeconds(60);

    private final List<String> parent;
    private final Path directory;
    private final int port;
    private final int controllerPort;
    private final int httpPort;
    private final List<String> overrides;
    private Process process;

    private BrokerProcess(List<String> parent, Path directory, int port, List<String> overrides) {
        this.parent = parent;
        this.directory = directory;
        this.port = port;
        this.overrides = overrides;
        controllerPort = overrides.contains(CONTROLLER_LISTENER) ? ReservedPorts.take() : port;
        httpPort = ReservedPorts.take();
        process = launch();
    }

    public static BrokerProcess start(Path directory, String... overrides) {
        return startUnder(List.of(), directory, overrides);
    }

    /// @param parent a command that runs the JVM as its child and ends with it, such as `strace`
    static BrokerProcess startUnder(List<String> parent, Path directory, String... overrides) {
        var broker = new BrokerProcess(parent, directory, ReservedPorts.take(), List.of(overrides));
        broker.awaitListening();
        return broker;
    }

    public static BrokerProcess start(Path directory, Map<String, String> settings) {
        return start(directory, overrides(settings).toArray(String[]::new));
    }

    /// Starts a cluster of voters with ids from 1, each in its own directory.
    public static List<BrokerProcess> startCluster(Path directory, int nodes, Map<String, String> settings)
            throws IOException {
        return startCluster(directory, nodes, "127.0.0.1", _ -> settings);
    }

    /// @param host host name in the voters' addresses
    /// @param settings returns the settings for a node id; `{port}` in a value is replaced with the node's port
    public static List<BrokerProcess> startCluster(
            Path directory, int nodes, String host, IntFunction<Map<String, String>> settings) throws IOException {
        List<Integer> ports = ReservedPorts.take(nodes);
        String voters = IntStream.rangeClosed(1, nodes)
                .mapToObj(id -> "%s@%s:%s".formatted(id, host, ports.get(id - 1)))
                .collect(Collectors.joining(","));
        var cluster = new ArrayList<BrokerProcess>();
        for (int id = 1; id <= nodes; id++) {
            var own = new HashMap<>(settings.apply(id));
            own.put("node.id", Integer.toString(id));
            own.put("controller.quorum.voters", voters);
            Path home = Files.createDirectories(directory.resolve("node-" + id));
            cluster.add(new BrokerProcess(List.of(), home, ports.get(id - 1), overrides(own)));
        }
        cluster.forEach(BrokerProcess::awaitJoined);
        return List.copyOf(cluster);
    }

    private static List<String> overrides(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue())
                .toList();
    }

    public String bootstrapServers() {
        return "127.0.0.1:" + port;
    }

    /// Returns the `host:port` of the controller listener.
    public String controllerAddress() {
        return "127.0.0.1:" + controllerPort;
    }

    int port() {
        return port;
    }

    public Path logDirectory() {
        return directory.resolve("data");
    }

    /// Kills the process with SIGKILL: no shutdown hook runs and nothing is flushed.
    public void kill() throws InterruptedException {
        jvm().destroyForcibly();
        process.waitFor();
    }

    public void restart() {
        process = launch();
        awaitListening();
    }

    /// Stops the process with SIGTERM and returns its exit code.
    public int stop() throws InterruptedException {
        jvm().destroy();
        return process.waitFor();
    }

    /// Returns the value of a metric, summed over its labels.
    public double metric(String name) throws IOException, InterruptedException {
        try (var client = HttpClient.newHttpClient()) {
            String text = client.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + "/metrics"))
                                    .build(),
                            BodyHandlers.ofString())
                    .body();
            var samples = text.lines()
                    .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                    .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
                    .toList();
            assertThat(samples).as("samples of %s in%n%s", name, text).isNotEmpty();
            return samples.stream().mapToDouble(Double::doubleValue).sum();
        }
    }

    public String output() {
        try {
            return Files.readString(directory.resolve("broker.out"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws InterruptedException {
        stop();
    }

    private ProcessHandle jvm() {
        return parent.isEmpty()
                ? process.toHandle()
                : process.children().findAny().orElseGet(process::toHandle);
    }

    private Process launch() {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-jar",
                Path.of(System.getProperty("broker.jar")).normalize().toString(),
                "--override",
                "listeners=PLAINTEXT://" + bootstrapServers()
                        + (controllerPort == port ? "" : ",CONTROLLER://" + controllerAddress()),
                "--override",
                "highwater.http.port=" + httpPort,
                "--override",
                "log.dirs=" + logDirectory()));
        Optional.ofNullable(System.getProperty("java.security.krb5.conf"))
                .ifPresent(file -> command.add(1, "-Djava.security.krb5.conf=" + file));
        overrides.forEach(
                override -> command.addAll(List.of("--override", override.replace("{port}", Integer.toString(port)))));
        command.addAll(0, parent);
        try {
            return new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            directory.resolve("broker.out").toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Waits until the node has joined the cluster. Before that it listens, but leads no new partition.
    private void awaitJoined() {
        awaitStart(() -> output().contains("started in"));
    }

    private void awaitListening() {
        awaitStart(() -> connects().isPresent());
    }

    private void awaitStart(BooleanSupplier hasStarted) {
        await().atMost(START).pollInterval(Duration.ofMillis(20)).until(() -> {
            assertThat(process.isAlive()).as("broker died: %s", output()).isTrue();
            return hasStarted.getAsBoolean();
        });
    }

    private Optional<Boolean> connects() {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1000);
            return Optional.of(true);
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
