package io.highwater.runner.launch;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.launch.ProcessSpec.Kind;
import io.highwater.runner.secure.ProcessSettings;
import io.highwater.runner.secure.Secrets;
import io.highwater.runner.topology.Instance;
import io.highwater.runner.topology.PlatformExtension;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import io.highwater.runner.topology.SharedSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Builds the process specifications of the platform's applications: one JVM each, or one shared JVM.
public final class Applications {
    public static final String HEALTH = "/actuator/health";
    private static final String PORT = "SERVER_PORT";
    private static final String RUN_DIRECTORY = "HIGHWATER_CONSOLE_RUN_DIRECTORY";
    private static final String RELAY_MEMORY = "HIGHWATER_RELAY_ENGINE_MEMORY";

    private final ServiceCatalog catalog = ServiceCatalog.current();
    private final Installation installation;
    private final Ports ports;
    private final SharedSettings settings;
    private final Secrets secrets;
    private final Launcher launcher;
    private final JavaCommand java;

    Applications(Installation installation, Ports ports, SharedSettings settings) {
        this.installation = installation;
        this.ports = ports;
        this.settings = settings;
        this.secrets = installation.directory().secrets();
        this.launcher = new Launcher(installation);
        this.java = new JavaCommand(installation, settings);
    }

    List<ProcessSpec> processes(ProcessLayout layout) {
        var processes = new ArrayList<ProcessSpec>();
        if (!layout.hosted().isEmpty()) {
            processes.add(together(layout.hosted()));
        }
        for (String name : ProcessLayout.applications()) {
            if (layout.isLeftOut(name)) {
                processes.add(leftOut(alone(name)));
            } else if (!layout.hosted().contains(name)
                    && !layout.instancesOf(name).isEmpty()) {
                processes.add(alone(name));
            }
            layout.instancesOf(name).stream().skip(1).map(this::alone).forEach(processes::add);
        }
        return processes;
    }

    /// The worker never runs in the shared JVM: it is not a Spring application, and runs arbitrary connectors.
    ProcessSpec connectWorker() {
        int port = ports.of(Ports.CONNECT);
        Map<String, String> environment = environment(Instance.named(Ports.CONNECT));
        // The REST API can run arbitrary connectors, so it always binds to the loopback address.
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
                    var command = java.tuned("service", Ports.CONNECT);
                    command.addAll(launcher.arguments(Ports.CONNECT));
                    return command;
                },
                environment,
                HealthCheck.http(port, "/health"),
                "http://localhost:" + port + catalog.get(Ports.CONNECT).page());
    }

    private ProcessSpec alone(String name) {
        return alone(Instance.named(name));
    }

    private ProcessSpec alone(Instance instance) {
        String name = instance.service();
        int port = ports.of(instance.name());
        // Only one instance may write the class list for the class archive.
        var classes = instance.isFirst() ? launcher : new Launcher(installation.withClassArchives(false));
        boolean isConsole = name.equals(Ports.CONSOLE);
        return new ProcessSpec(
                instance.name(),
                Kind.SERVICE,
                () -> {
                    // The console has little load, so huge pages and C2 would only cost memory.
                    var command = isConsole ? java.plain(name, name) : java.tuned("service", name);
                    command.add(temporaryFolder());
                    command.addAll(classes.arguments(catalog.get(name).module()));
                    command.addAll(arguments(name));
                    return command;
                },
                isConsole ? consoleEnvironment(instance) : environment(instance),
                HealthCheck.http(port, HEALTH),
                "http://localhost:" + port + catalog.get(name).page());
    }

    /// Describes a user-started application, with all settings as variables valid in any working directory.
    private ProcessSpec leftOut(ProcessSpec application) {
        String name = application.name();
        var environment = new HashMap<>(application.environment());
        environment.replace(
                RUN_DIRECTORY, installation.directory().folder("run").toString());
        secrets.file(ProcessSettings.of(name))
                .ifPresent(file -> environment.put("SPRING_CONFIG_ADDITIONALLOCATION", "file:" + file));
        catalog.get(name)
                .settings()
                .forEach((key, value) ->
                        environment.put(key.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT), value));
        return new ProcessSpec(
                name,
                Kind.LEFT_OUT,
                List::of,
                environment,
                application.health(),
                application.url() + " (not started here)");
    }

    private ProcessSpec together(List<String> names) {
        List<ProcessSpec> hosted = names.stream().map(this::alone).toList();
        var environment = new HashMap<String, String>();
        hosted.forEach(application -> environment.putAll(application.environment()));
        environment.remove(PORT);
        // The relay sizes its queues from the heap, which is shared here. 4MB is its size in a separate JVM.
        environment.put(RELAY_MEMORY, System.getenv().getOrDefault(RELAY_MEMORY, "4MB"));
        return new ProcessSpec(
                ProcessLayout.HOST,
                Kind.SERVICE,
                // An application may have left since the first start.
                () -> hostCommand(installation.directory().layout().hosted()),
                environment,
                HealthCheck.ofAll(hosted),
                "one JVM for the next %s".formatted(names.size()),
                hosted);
    }

    private List<String> hostCommand(List<String> names) {
        var command = java.tuned(ProcessLayout.HOST, ProcessLayout.HOST);
        command.add(temporaryFolder());
        command.addAll(launcher.arguments(ProcessLayout.HOST));
        for (String name : names) {
            command.add(launcher.jar(catalog.get(name).module()).toString());
            command.add(installation.directory().log(name).toString());
            command.add("--server.port=" + ports.of(name));
            command.addAll(arguments(name));
        }
        return command;
    }

    /// Puts temporary files in the data directory, so that those of a killed service are deleted with it.
    private String temporaryFolder() {
        return "-Djava.io.tmpdir=" + installation.directory().folder("tmp");
    }

    private List<String> arguments(String name) {
        var arguments = new ArrayList<String>();
        if (secrets.file(ProcessSettings.of(name)).isPresent()) {
            // Relative to the working directory: Spring would split a path with a comma.
            arguments.add("--spring.config.additional-location=file:../secrets/" + ProcessSettings.of(name));
        }
        catalog.get(name).settings().forEach((key, value) -> arguments.add("--" + key + "=" + value));
        return arguments;
    }

    private Map<String, String> consoleEnvironment(Instance console) {
        Map<String, String> environment = environment(console);
        for (String service : ProcessLayout.applications()) {
            environment.put(
                    SharedSettings.variable("HIGHWATER_CONSOLE_", service),
                    Addresses.local(ports).of(service));
        }
        // The run directory is every process's working directory.
        environment.put(RUN_DIRECTORY, ".");
        return environment;
    }

    private Map<String, String> environment(Instance instance) {
        var environment = new LinkedHashMap<String, String>();
        environment.put("SERVER_ADDRESS", settings.listenAddress());
        environment.put(PORT, String.valueOf(ports.of(instance.name())));
        environment.put("HIGHWATER_BOOTSTRAP_SERVERS", ports.effectiveBootstrapServers());
        if (ports.isBrokerBundled()) {
            // Credentials for an external cluster in the runner's environment do not apply to the bundled brokers.
            System.getenv().keySet().stream()
                    .filter(name -> name.startsWith("HIGHWATER_KAFKA_"))
                    .forEach(name -> environment.put(name, ""));
        }
        ServiceCatalog.givenFile().ifPresent(file -> environment.put(ServiceCatalog.FILE_VARIABLE, file.toString()));
        // The log files keep all details; the log aggregator shortens the lines.
        environment.put("HIGHWATER_LOG_FORMAT", "full");
        environment.put("HIGHWATER_POSTGRES_HOST", "localhost");
        environment.put("HIGHWATER_POSTGRES_PORT", String.valueOf(ports.of(Ports.POSTGRES)));
        environment.put("HIGHWATER_REDIS_HOST", "localhost");
        environment.put("HIGHWATER_REDIS_PORT", String.valueOf(ports.of(Ports.REDIS)));
        Path data = installation.directory().root();
        environment.put(
                "HIGHWATER_RELAY_DATA_DIRECTORY",
                data.resolve(instance.numbered("relay")).toString());
        PlatformExtension.ALL.forEach(extension -> environment.putAll(extension.environment(instance, data)));
        return environment;
    }
}
