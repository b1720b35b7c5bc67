package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.runner.directory.Addresses;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.topology.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// A complete platform, started through the runner as users start it.
final class Platform implements AutoCloseable {
    /// Port offset that avoids a developer's running platform. Concurrent platforms need different offsets.
    static final int PORT_OFFSET = Integer.getInteger("platform.port.offset", 3_000);

    private static final Duration START = Duration.ofMinutes(15);
    private static final String HEALTH_TIMEOUT_SECONDS = "480";

    /// Whether the platform keeps running after the tests, for the next run to reuse.
    private static final boolean STAYS = Boolean.getBoolean("platform.stays");

    /// Whether the full tier runs. Only its tests use Kafka Connect or restart a process from a class archive.
    private static final boolean FOR_FULL_TIER = !"full".equals(System.getProperty("excluded.tags"));

    /// `-Dplatform.connect=false` leaves Kafka Connect out, for measurements.
    private static final boolean WITH_CONNECT =
            FOR_FULL_TIER && !"false".equals(System.getProperty("platform.connect"));

    /// `-Dplatform.light=false` gives each application its own JVM from the start.
    private static final boolean LIGHT = !"false".equals(System.getProperty("platform.light"));

    /// Options for JVMs that end before C2 pays off. [ImagesIT] and `-Pfull,long` keep the bytecode verifier on.
    private static final String QUICK_START =
            "-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";

    /// A locale with non-ASCII digits, which must never appear in machine-readable output.
    private static final String LOCALE = "-Duser.language=ar -Duser.country=EG";

    private static final AtomicReference<@Nullable Platform> SHARED = new AtomicReference<>();

    /// Keeps later tests from trying again, which would take minutes each time and delete the logs.
    private static boolean isStartFailed;

    static {
        // Only for an aborted run. Normally PlatformLifecycle stops the platform first.
        Runtime.getRuntime().addShutdownHook(new Thread(Platform::closeShared));
    }

    private final Path data;
    private final int portOffset;
    private final Cluster cluster;
    private final Map<String, String> environment;
    private final Path runnerJar = Path.of(System.getProperty("runner.jar")).normalize();
    private volatile boolean isQuickStart = !"false".equals(System.getProperty("platform.quick"));
    private volatile boolean isAsConfigured = true;

    private Platform(Path data, int portOffset, Cluster cluster) {
        this(data, portOffset, cluster, Map.of());
    }

    private Platform(Path data, int portOffset, Cluster cluster, Map<String, String> environment) {
        this.data = data;
        this.portOffset = portOffset;
        this.cluster = cluster;
        this.environment = environment;
    }

    /// Returns the platform that tests share. Unless it stays after the tests, a new one starts if an earlier test has
    /// stopped it or changed its options.
    static synchronized Platform running() {
        if (!shared().isAsConfigured && !STAYS) {
            closeShared();
        }
        return shared();
    }

    /// Returns the shared platform, restarted with `--secure` and its data if necessary. Each application then has its
    /// own JVM, and Connect does not run.
    static synchronized Platform secured() {
        Platform platform = shared();
        if (!platform.directory().secrets().isSecured()
                || platform.directory().layout().light()) {
            platform.restart("--secure");
        }
        return platform;
    }

    /// Returns the shared platform, restarted if necessary so that each application has its own JVM with the default
    /// options. Used by trials that kill or measure processes.
    static synchronized Platform separated() {
        Platform platform = shared();
        if (platform.isQuickStart || platform.directory().layout().light()) {
            platform.isQuickStart = false;
            platform.restart("--connect=" + WITH_CONNECT);
        }
        return platform;
    }

    /// Starts a separate platform, in addition to the shared one.
    static Platform startOn(Cluster cluster, Path data, int portOffset) {
        return start(data, PORT_OFFSET + portOffset, cluster, false, false);
    }

    /// Returns a separate platform on bundled brokers, which the test starts with [#up]. The shared one stops,
    /// to leave it the machine.
    static Platform stopped(Path data, int portOffset, Map<String, String> environment) {
        closeShared();
        return new Platform(data, PORT_OFFSET + portOffset, new BundledBrokers(), environment);
    }

    /// Returns an empty folder next to the shared platform's data folder.
    static Path emptyFolder(String name) {
        Path folder = Path.of(System.getProperty("platform.data")).resolveSibling(name);
        try {
            if (Files.exists(folder)) {
                try (var files = Files.walk(folder)) {
                    for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                        Files.delete(file);
                    }
                }
            }
            return Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    RunDirectory directory() {
        return new RunDirectory(data);
    }

    Cluster cluster() {
        return cluster;
    }

    /// Returns the Kafka client properties of the super user.
    Map<String, Object> kafka() {
        return directory().kafkaClient(directory().ports());
    }

    /// Connects to the database as the superuser.
    Connection database(String name) throws SQLException {
        return DriverManager.getConnection(
                databaseUrl(name), directory().secrets().postgresLogin());
    }

    /// Runs the query and returns each row with spaces between its columns.
    List<String> rows(String database, String query) throws SQLException {
        try (var connection = database(database);
                var statement = connection.createStatement();
                var result = statement.executeQuery(query)) {
            var rows = new ArrayList<String>();
            while (result.next()) {
                var row = new StringJoiner(" ");
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    row.add(result.getString(column));
                }
                rows.add(row.toString());
            }
            return rows;
        }
    }

    /// Waits until the process is running, then kills it with SIGKILL.
    void kill(String process) {
        ProcessHandle handle = await().atMost(Duration.ofMinutes(1))
                .until(() -> directory().handle(process), Optional::isPresent)
                .orElseThrow();
        handle.destroyForcibly();
        handle.onExit().join();
    }

    String databaseUrl(String name) {
        return "jdbc:postgresql://localhost:%s/%s".formatted(directory().ports().of(Ports.POSTGRES), name);
    }

    private void restart(String option) {
        isAsConfigured = false;
        run(Duration.ofMinutes(2), List.of("down"));
        up(option);
    }

    /// Waits for the first class archive, which halves the startup work of the services with JPA.
    void awaitClassArchive() {
        await().alias("the runner has archived the classes of order-service")
                .failFast(
                        "the runner cannot archive classes",
                        () -> log("platform").contains("cannot archive classes"))
                .atMost(START)
                .until(() -> !Files.exists(directory().folder("run").resolve("order-service.classes"))
                        || log("platform").contains("archived the classes of order-service"));
    }

    /// Waits until the runner's `status` reports every process as healthy.
    void awaitHealth() {
        await().alias("every process is back")
                .atMost(Duration.ofMinutes(5))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> {
                    Result status = runner(Duration.ofMinutes(1), "status");
                    assertThat(status.exitCode()).as(status.output()).isZero();
                });
    }

    /// Runs a runner command to completion.
    Result runner(Duration limit, String... arguments) {
        return run(limit, List.of(arguments));
    }

    /// Sends an HTTP request to an application, as the operator.
    HttpResponse<String> ask(String application, String method, String path) throws IOException, InterruptedException {
        var addresses = Addresses.in(directory());
        var request = HttpRequest.newBuilder(URI.create(addresses.of(application) + path))
                .timeout(Duration.ofMinutes(1))
                .method(method, HttpRequest.BodyPublishers.noBody());
        addresses.token().ifPresent(token -> request.header("Authorization", "Bearer " + token));
        try (var client = HttpClient.newHttpClient()) {
            return client.send(request.build(), BodyHandlers.ofString());
        }
    }

    String log(String service) {
        try {
            return Files.readString(directory().log(service));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Stops the platform and its cluster. The data is kept for inspection.
    @Override
    public void close() {
        try (cluster) {
            run(Duration.ofMinutes(2), List.of("down"));
        }
    }

    private static Platform start(Path data, int portOffset, Cluster cluster, boolean withConnect, boolean isLight) {
        System.out.println("The platform runs on: " + cluster.name());
        var platform = new Platform(data, portOffset, cluster);
        platform.up(
                "--secure=" + Boolean.getBoolean("platform.secure"),
                "--connect=" + withConnect,
                "--light=" + isLight,
                "--no-class-archives=" + !FOR_FULL_TIER);
        return platform;
    }

    /// Starts the platform and returns the runner's output.
    String up(String... options) {
        var arguments = new ArrayList<>(List.of("up", "--detach", "--health-timeout", HEALTH_TIMEOUT_SECONDS));
        arguments.addAll(List.of(options));
        Result up = run(START, arguments);
        if (up.exitCode() != 0) {
            close();
        }
        assertThat(up.exitCode()).as("up --detach: %s", up.output()).isZero();
        return up.output();
    }

    private Result run(Duration limit, List<String> arguments) {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-jar",
                runnerJar.toString()));
        command.addAll(arguments);
        command.addAll(List.of("--data", data.toString(), "--port-offset", String.valueOf(portOffset)));
        try {
            Files.createDirectories(data);
            Path output = Files.createTempFile("runner", ".out");
            var builder = new ProcessBuilder(command)
                    .directory(Path.of(System.getProperty("repository.root"))
                            .toRealPath()
                            .toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment().putAll(cluster.environment());
            builder.environment().putAll(environment);

            String javaOptions = isQuickStart ? LOCALE + " " + QUICK_START : LOCALE;
            builder.environment().merge("JAVA_TOOL_OPTIONS", javaOptions, (given, ours) -> ours + " " + given);
            Process handle = builder.start();
            if (!handle.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                handle.destroyForcibly();
                throw new AssertionError(
                        "still running after " + limit + ": " + command + "\n" + Files.readString(output));
            }
            return new Result(handle.exitValue(), Files.readString(output));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /// Stops the shared platform, if it is running.
    static void closeShared() {
        Platform shared = SHARED.getAndSet(null);
        if (shared != null && !STAYS) {
            shared.close();
        }
    }

    private static Platform shared() {
        Platform shared = SHARED.get();
        if (shared == null) {
            if (isStartFailed) {
                throw new IllegalStateException("The shared platform did not start: see the first test that failed.");
            }
            isStartFailed = true;
            shared = startConfigured();
            isStartFailed = false;
            SHARED.set(shared);
        }
        return shared;
    }

    private static Platform startConfigured() {
        Path data = Path.of(System.getProperty("platform.data"));
        if (STAYS) {
            var platform = new Platform(data, PORT_OFFSET, new BundledBrokers());
            return platform.runner(Duration.ofMinutes(1), "status").exitCode() == 0
                    ? platform
                    : start(data, PORT_OFFSET, platform.cluster, WITH_CONNECT, LIGHT);
        }
        // An earlier run or test may have left the build's data folder in secured mode.
        if (data.getParent().endsWith("target")) {
            emptyFolder(data.getFileName().toString());
        }
        return start(data, PORT_OFFSET, Cluster.asConfigured(data.resolve("apache-kafka")), WITH_CONNECT, LIGHT);
    }

    record Result(int exitCode, String output) {}
}
