package io.highwater.broker.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/// A node in a separate JVM, with the heap size that it is shipped with.
final class NodeProcess implements AutoCloseable {
    private static final Path TOOLS = Path.of(System.getProperty("java.home"), "bin");

    private final Path settings;
    private final Path log;
    private final Map<String, String> variables;
    private final int httpPort = ReservedPorts.take();
    private Process process;

    /// Starts the node without waiting until it is ready.
    NodeProcess(Path directory, Map<String, String> values) throws IOException {
        this(directory, values, Map.of());
    }

    NodeProcess(Path directory, Map<String, String> values, Map<String, String> variables) throws IOException {
        this.variables = variables;
        this.settings = Files.createDirectories(directory).resolve("server.properties");
        this.log = directory.resolve("log");
        var properties = new Properties();
        properties.putAll(values);
        properties.put("log.dirs", directory.resolve("data").toString());
        properties.put("highwater.http.port", Integer.toString(httpPort));
        try (var out = Files.newBufferedWriter(settings)) {
            properties.store(out, null);
        }
        start();
    }

    void start() throws IOException {
        var builder = new ProcessBuilder(
                        TOOLS.resolve("java").toString(),
                        "-Xmx128m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+ExitOnOutOfMemoryError",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith("AWS_"));
        builder.environment().putAll(withoutAws());
        builder.environment().putAll(variables);
        process = builder.start();
    }

    /// Returns variables that keep the AWS SDK from the developer's files, instance metadata and AWS hosts.
    private Map<String, String> withoutAws() {
        String noFile = settings.resolveSibling("none").toString();
        return Map.of(
                "AWS_EC2_METADATA_DISABLED", "true",
                "AWS_REGION", "us-east-1",
                "AWS_ENDPOINT_URL", "http://127.0.0.1:9",
                "AWS_CONFIG_FILE", noFile,
                "AWS_SHARED_CREDENTIALS_FILE", noFile);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /// Returns the log lines that contain the text.
    List<String> logged(String text) throws IOException {
        try (var lines = Files.lines(log)) {
            return lines.filter(line -> line.contains(text))
                    .map(line -> "%.400s".formatted(line))
                    .toList();
        }
    }

    /// Returns the sum of the metric series with the given prefix.
    double metric(String beginning) throws IOException {
        try (var page = URI.create("http://127.0.0.1:%s/metrics".formatted(httpPort))
                .toURL()
                .openStream()) {
            return new String(page.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(beginning))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        }
    }

    /// Returns the used heap after a garbage collection, in bytes.
    long liveBytes() throws IOException {
        var jcmd = new ProcessBuilder(
                        TOOLS.resolve("jcmd").toString(), Long.toString(process.pid()), "GC.class_histogram")
                .start();
        String total = new String(jcmd.getInputStream().readAllBytes(), UTF_8).strip();
        return Long.parseLong(total.substring(total.lastIndexOf(' ') + 1));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
