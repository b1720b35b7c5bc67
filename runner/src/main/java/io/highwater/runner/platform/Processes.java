package io.highwater.runner.platform;

import io.highwater.runner.platform.ProcessSpec.Kind;
import io.highwater.runner.postgres.PostgresServer;
import io.highwater.runner.redis.RedisServer;
import io.highwater.runner.secure.ProcessSettings;
import io.highwater.runner.secure.Secrets;
import io.highwater.runner.secure.Users;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// What the platform consists of: the runner's counterpart of the compose file.
final class Processes {
    private static final String HEALTH = "/actuator/health";
    private static final Path HUGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage");
    /// How many brokers vote for the controller: with three, one may be down.
    static final int VOTERS = 3;

    /// First what an order needs. The relay waits for the migrations of the five services before it.
    static final List<String> START_ORDER = List.of(
            Ports.ORDER,
            Ports.SAGA,
            Ports.INVENTORY,
            Ports.PAYMENT,
            Ports.NOTIFICATION,
            Ports.RELAY,
            Ports.INSIGHTS,
            Ports.DEAD_LETTER_WORKER,
            Ports.CONNECT,
            Ports.CONSOLE);

    private static final int REPLICAS = 3;
    private static final String SECURED_LISTENER = "SASL_SSL";

    private final Installation installation;
    private final Ports ports;
    private final Secrets secrets;
    private final Launcher launcher;
    private final SharedSettings settings = SharedSettings.read(System.getenv());

    Processes(Installation installation, Ports ports) {
        this.installation = installation;
        this.ports = ports;
        this.launcher = new Launcher(installation);
        this.secrets = installation.directory().secrets();
    }

    /// Writes what the processes read when they start.
    void writeSecrets() throws InterruptedException {
        new ProcessSettings(secrets, ports.isBrokerBundled() ? List.of(SECURED_LISTENER) : List.of())
                .write(!InetAddress.ofLiteral(settings.listenAddress()).isLoopbackAddress());
    }

    /// For a secured platform whose infrastructure runs.
    void createUsers() throws InterruptedException {
        var users = new Users(secrets);
        users.inPostgres("localhost:" + ports.of(Ports.POSTGRES), "");
        postgresServer().requirePasswords(secrets.postgresLogin());
        if (ports.isBrokerBundled()) {
            users.inKafka(ports.effectiveBootstrapServers());
        }
    }

    List<ProcessSpec> all() {
        var processes = new ArrayList<>(List.of(console(), postgres(), redis()));
        processes.addAll(ports.isBrokerBundled() ? brokers() : List.of(cluster()));
        processes.addAll(services());
        if (ports.hasConnect()) {
            processes.add(connectWorker());
        }
        return List.copyOf(processes);
    }

    private List<ProcessSpec> services() {
        return List.of(
                service(Ports.ORDER, Ports.ORDER, "/orders?userId=alice"),
                service(Ports.INVENTORY, Ports.INVENTORY, "/stock"),
                service(Ports.PAYMENT, Ports.PAYMENT, "/customers/alice/credit"),
                service(Ports.SAGA, Ports.SAGA, "/sagas"),
                service(Ports.NOTIFICATION, Ports.NOTIFICATION, "/notifications?userId=alice"),
                service(
                        Ports.DEAD_LETTER_WORKER,
                        Ports.NOTIFICATION,
                        HEALTH,
                        "--highwater.notification.mode=dead-letter-worker"),
                service(Ports.RELAY, Ports.RELAY, "/actuator/relay"),
                service(Ports.INSIGHTS, Ports.INSIGHTS, "/insights"));
    }

    /// Without huge pages and C2: it has little work, and they take memory.
    private ProcessSpec console() {
        int port = ports.of(Ports.CONSOLE);
        Addresses services = Addresses.local(ports);
        Map<String, String> environment = environment(port);
        for (ProcessSpec service : services()) {
            String setting = service.name().replace('-', '_').toUpperCase(Locale.ROOT);
            environment.put("HIGHWATER_CONSOLE_" + setting, services.of(service.name()));
        }
        // Every process works in that folder.
        environment.put("HIGHWATER_CONSOLE_RUN_DIRECTORY", ".");
        return new ProcessSpec(
                Ports.CONSOLE,
                Kind.SERVICE,
                () -> {
                    var command = plainJava(Ports.CONSOLE, Ports.CONSOLE);
                    command.addAll(springBoot(Ports.CONSOLE, Ports.CONSOLE));
                    return command;
                },
                environment,
                Health.http(port, HEALTH),
                services.of(Ports.CONSOLE));
    }

    private ProcessSpec connectWorker() {
        int port = ports.of(Ports.CONNECT);
        Map<String, String> environment = environment(port);
        // Its REST API runs any connector, so other machines never reach it.
        environment.put("SERVER_ADDRESS", "127.0.0.1");
        environment.put(
                "HIGHWATER_CONNECT_DATA_DIRECTORY",
                installation.directory().root().resolve("connect").toString());
        environment.put(
                "HIGHWATER_CONNECT_SECRETS",
                secrets.folder().resolve(Ports.CONNECT).toString());
        return new ProcessSpec(
                Ports.CONNECT,
                Kind.SERVICE,
                () -> {
                    var command = java("service", Ports.CONNECT);
                    command.addAll(launcher.arguments(Ports.CONNECT));
                    return command;
                },
                environment,
                Health.http(port, "/health"),
                "http://localhost:" + port + "/connectors?expand=status");
    }

    private PostgresServer postgresServer() {
        return new PostgresServer(
                installation.directory().folder("postgres"), installation.postgresSettings(), ports.of(Ports.POSTGRES));
    }

    private ProcessSpec postgres() {
        int port = ports.of(Ports.POSTGRES);
        var server = postgresServer();
        return new ProcessSpec(
                Ports.POSTGRES,
                Kind.INFRASTRUCTURE,
                server::prepare,
                Map.of(),
                Health.postgres(port, secrets),
                "jdbc:postgresql://localhost:" + port + "/orders");
    }

    private ProcessSpec redis() {
        int port = ports.of(Ports.REDIS);
        var server = new RedisServer(installation.directory().folder("redis"), installation.redisSettings(), port);
        return new ProcessSpec(
                Ports.REDIS,
                Kind.INFRASTRUCTURE,
                () -> {
                    var command = new ArrayList<>(server.prepare());
                    secrets.file(ProcessSettings.REDIS)
                            .ifPresent(file -> command.addAll(List.of("--include", file.toString())));
                    return command;
                },
                Map.of(),
                Health.redis(port),
                "redis://localhost:" + port);
    }

    /// The bundled brokers. The first three vote for the controller.
    List<ProcessSpec> brokers() {
        return ports.brokers().stream().map(this::broker).toList();
    }

    ProcessSpec broker(String name) {
        int port = ports.of(name);
        int httpPort = ports.of(Ports.http(name));
        return new ProcessSpec(
                name,
                Kind.INFRASTRUCTURE,
                () -> {
                    var command = java("broker", Ports.BROKER);
                    Path jar = installation.brokerJar();
                    // What the JVM learned when the broker rehearsed. From the cache of an older jar it would run
                    // the older classes.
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
                Health.http(httpPort, "/health"),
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

    /// The external cluster: checked, never started or stopped.
    private ProcessSpec cluster() {
        return new ProcessSpec(
                Ports.BROKER,
                Kind.EXTERNAL,
                List::of,
                Map.of(),
                Health.anyPort(ports.bootstrapServers()),
                ports.bootstrapServers() + " (not started here)");
    }

    private ProcessSpec service(String name, String program, String page, String... arguments) {
        int port = ports.of(name);
        return new ProcessSpec(
                name,
                Kind.SERVICE,
                () -> {
                    var command = java("service", name);
                    command.addAll(springBoot(name, program));
                    command.addAll(List.of(arguments));
                    return command;
                },
                environment(port),
                Health.http(port, HEALTH),
                "http://localhost:" + port + page);
    }

    private List<String> springBoot(String name, String program) {
        // A service that is killed leaves its temporary files behind: in here they go with the data.
        var words = new ArrayList<>(
                List.of("-Djava.io.tmpdir=" + installation.directory().folder("tmp")));
        words.addAll(launcher.arguments(program));
        if (secrets.file(ProcessSettings.of(name)).isPresent()) {
            // Relative to the working directory: Spring would split a path with a comma.
            words.add("--spring.config.additional-location=file:../secrets/" + ProcessSettings.of(name));
        }
        return words;
    }

    /// @param kind which options of the JVM it takes: a file's name in `infrastructure/java`
    private List<String> plainJava(String kind, String process) {
        return new ArrayList<>(List.of(
                installation.java().toString(), "@" + installation.javaOptions(kind), "-Xmx" + settings.heap(process)));
    }

    private List<String> java(String kind, String process) {
        var command = plainJava(kind, process);
        if (settings.compilesFully()) {
            command.add("-XX:TieredStopAtLevel=4");
        }
        // Ten JVMs take turns on the cores, and each turn begins without translated addresses. Only Linux has the
        // option.
        if (Files.exists(HUGE_PAGES)) {
            command.addAll(List.of("-XX:+UseTransparentHugePages", "-Xlog:pagesize=off"));
        }
        return command;
    }

    private Map<String, String> environment(int port) {
        var environment = new LinkedHashMap<String, String>();
        environment.put("SERVER_ADDRESS", settings.listenAddress());
        environment.put("SERVER_PORT", String.valueOf(port));
        environment.put("HIGHWATER_BOOTSTRAP_SERVERS", ports.effectiveBootstrapServers());
        if (ports.isBrokerBundled()) {
            // How to log in to another cluster, from the runner's environment, is not for the bundled one.
            System.getenv().keySet().stream()
                    .filter(name -> name.startsWith("HIGHWATER_KAFKA_"))
                    .forEach(name -> environment.put(name, ""));
        }
        // The files keep all details. The narrator shortens the lines.
        environment.put("HIGHWATER_LOG_FORMAT", "full");
        environment.put("HIGHWATER_POSTGRES_HOST", "localhost");
        environment.put("HIGHWATER_POSTGRES_PORT", String.valueOf(ports.of(Ports.POSTGRES)));
        environment.put("HIGHWATER_REDIS_HOST", "localhost");
        environment.put("HIGHWATER_REDIS_PORT", String.valueOf(ports.of(Ports.REDIS)));
        environment.put(
                "HIGHWATER_RELAY_DATA_DIRECTORY",
                installation.directory().folder("relay").toString());
        environment.put(
                "HIGHWATER_INSIGHTS_STATE_DIRECTORY",
                installation.directory().root().resolve("insights").toString());
        return environment;
    }
}
