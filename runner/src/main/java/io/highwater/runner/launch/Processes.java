package io.highwater.runner.launch;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.runner.launch.ProcessSpec.Kind;
import io.highwater.runner.postgres.PostgresServer;
import io.highwater.runner.redis.RedisServer;
import io.highwater.runner.secure.ProcessSettings;
import io.highwater.runner.secure.Secrets;
import io.highwater.runner.secure.Users;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import io.highwater.runner.topology.Project;
import io.highwater.runner.topology.SharedSettings;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Defines the processes of the platform: the runner's counterpart of the Compose file.
public final class Processes {

    /// The number of brokers in the controller quorum. Three tolerate the loss of one.
    public static final int VOTERS = 3;

    private static final int REPLICAS = 3;
    private static final String SECURED_LISTENER = "SASL_SSL";

    private final Installation installation;
    private final Ports ports;
    private final Secrets secrets;

    private final SharedSettings settings = SharedSettings.read(System.getenv());

    public Processes(Installation installation, Ports ports) {
        this.installation = installation;
        this.ports = ports;

        this.secrets = installation.directory().secrets();
    }

    /// Writes the security configuration files that the processes read at startup.
    public void writeSecrets() throws InterruptedException {
        new ProcessSettings(secrets, ports.isBrokerBundled() ? List.of(SECURED_LISTENER) : List.of())
                .write(!InetAddress.ofLiteral(settings.listenAddress()).isLoopbackAddress());
        secrets.writePgpass(ports.of(Ports.POSTGRES));
    }

    /// Sets the passwords in PostgreSQL, and creates the Kafka users of a secured platform.
    /// The infrastructure must be running.
    public void createUsers() throws InterruptedException {
        var users = new Users(secrets);
        users.inPostgres("localhost:" + ports.of(Ports.POSTGRES), "");
        if (secrets.isSecured() && ports.isBrokerBundled()) {
            users.inKafka(ports.effectiveBootstrapServers());
        }
    }

    /// Returns all processes in startup order.
    public List<ProcessSpec> all(ProcessLayout layout) {
        var applications = new Applications(installation, ports, settings);
        var processes = new ArrayList<>(List.of(postgres()));
        if (Project.current().isEmpty()
                || ServiceCatalog.current().services().stream().anyMatch(ServiceDefinition::redis)) {
            processes.add(redis());
        }
        processes.addAll(ports.isBrokerBundled() ? brokers() : List.of(cluster()));
        processes.addAll(applications.processes(layout));
        if (ports.hasConnect()) {
            processes.add(applications.connectWorker());
        }
        return List.copyOf(processes);
    }

    /// Returns the subset of [#all] that the runner starts.
    public List<ProcessSpec> supervised(ProcessLayout layout) {
        return all(layout).stream()
                .filter(process -> process.kind() != Kind.EXTERNAL && process.kind() != Kind.LEFT_OUT)
                .toList();
    }

    private ProcessSpec postgres() {
        int port = ports.of(Ports.POSTGRES);
        var server =
                new PostgresServer(installation.directory().folder("postgres"), installation.postgresSettings(), port);
        String database =
                ServiceCatalog.current().databases().stream().findFirst().orElse("postgres");
        return new ProcessSpec(
                Ports.POSTGRES,
                Kind.INFRASTRUCTURE,
                () -> server.prepare(secrets.password("postgres.postgres")),
                Map.of(),
                HealthCheck.postgres(port, secrets),
                "jdbc:postgresql://localhost:%s/%s".formatted(port, database));
    }

    private ProcessSpec redis() {
        int port = ports.of(Ports.REDIS);
        var server = new RedisServer(installation.directory().folder("redis"), installation.redisSettings(), port);
        return new ProcessSpec(
                Ports.REDIS,
                Kind.OPTIONAL,
                () -> {
                    var command = new ArrayList<>(server.prepare());
                    command.addAll(List.of(
                            "--include",
                            secrets.folder().resolve(ProcessSettings.REDIS).toString()));
                    return command;
                },
                Map.of(),
                HealthCheck.redis(port),
                "redis://localhost:" + port);
    }

    /// Returns the bundled brokers. The first three form the controller quorum.
    public List<ProcessSpec> brokers() {
        return ports.brokers().stream().map(this::broker).toList();
    }

    public ProcessSpec broker(String name) {
        int port = ports.of(name);
        int httpPort = ports.of(Ports.http(name));
        return new ProcessSpec(
                name,
                Kind.INFRASTRUCTURE,
                () -> {
                    var command = new JavaCommand(installation, settings).tuned("broker", Ports.BROKER);
                    Path jar = installation.brokerJar();
                    // The AOT cache from `--rehearse`. One older than the jar would load stale classes.
                    Path cache = jar.resolveSibling("broker-server.aot");
                    if (cache.toFile().lastModified() >= jar.toFile().lastModified()) {
                        command.addAll(List.of("-XX:AOTCache=" + cache, "-Xlog:aot*=off,cds=off"));
                    }
                    command.addAll(List.of("-jar", jar.toString()));
                    secrets.file(ProcessSettings.BROKER).ifPresent(file -> command.add(file.toString()));
                    brokerSettings(name)
                            .forEach((key, value) -> command.addAll(List.of("--override", key + "=" + value)));
                    return command;
                },
                Map.of(),
                HealthCheck.http(httpPort, "/health"),
                "localhost:%s (metrics: http://localhost:%s/metrics)".formatted(port, httpPort));
    }

    private Map<String, Object> brokerSettings(String name) {
        var settings = new LinkedHashMap<String, Object>();
        settings.put(
                "listeners", (secrets.isSecured() ? SECURED_LISTENER : "PLAINTEXT") + "://localhost:" + ports.of(name));
        settings.put("highwater.http.host", this.settings.listenAddress());
        settings.put("highwater.http.port", ports.of(Ports.http(name)));
        settings.put("log.dirs", installation.directory().folder(name));
        // Each topic is created by its owner, with its partitions and settings.
        settings.put("auto.create.topics.enable", false);
        // A killed instance keeps its partitions until the session timeout, which is 45 s by default.
        settings.put("group.consumer.session.timeout.ms", 10_000);
        settings.put("group.consumer.min.session.timeout.ms", 10_000);
        settings.put("group.consumer.heartbeat.interval.ms", 2_000);
        settings.put("group.consumer.min.heartbeat.interval.ms", 2_000);
        settings.putAll(new TieredHistory(installation.directory()).brokerSettings());
        List<String> brokers = ports.brokers();
        if (brokers.size() > 1) {
            int node = brokers.indexOf(name) + 1;
            settings.put("node.id", node);

            settings.put("process.roles", node <= VOTERS ? "broker,controller" : "broker");
            settings.put(
                    "controller.quorum.voters",
                    IntStream.rangeClosed(1, VOTERS)
                            .mapToObj(id -> "%s@localhost:%s".formatted(id, ports.of(brokers.get(id - 1))))
                            .collect(Collectors.joining(",")));
            settings.put("default.replication.factor", REPLICAS);
            settings.put("min.insync.replicas", REPLICAS - 1);
            settings.put("offsets.topic.replication.factor", REPLICAS);
        }
        return settings;
    }

    /// Describes the external cluster, which is health-checked but never started or stopped.
    private ProcessSpec cluster() {
        return new ProcessSpec(
                Ports.BROKER,
                Kind.EXTERNAL,
                List::of,
                Map.of(),
                HealthCheck.anyPort(ports.bootstrapServers()),
                ports.bootstrapServers() + " (not started here)");
    }
}
