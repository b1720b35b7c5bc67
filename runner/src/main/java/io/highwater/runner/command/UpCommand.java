package io.highwater.runner.command;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.launch.TieredHistory;
import io.highwater.runner.platform.Platform;
import io.highwater.runner.topology.PortOptions;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.UseDefaultConverter;

@Command(
        name = "up",
        header = "Builds what is missing and starts the platform; Ctrl-C stops it.",
        description = {
            "",
            "The services listen on this machine's loopback address only. With HIGHWATER_LISTEN_ADDRESS=0.0.0.0 in the"
                    + " environment they listen on all its addresses, and ask for tokens.",
            ""
        })
final class UpCommand extends PlatformCommand {
    @Option(
            names = {"-d", "--detach"},
            description = "Returns when all is healthy; './highwater down' stops the platform.")
    private boolean detach;

    @Option(
            names = {"-v", "--verbose"},
            description = "Shows every line of every process, with whole ids, traces and fields.")
    private boolean verbose;

    @Option(
            names = "--light",
            description = "Runs the applications in one JVM, which starts sooner and needs less memory. The data is the"
                    + " same.")
    private boolean light;

    @Option(
            names = "--without",
            paramLabel = "SERVICE",
            split = ",",
            description = "Leaves out a service, for you to run in an IDE. Repeatable.")
    private Set<String> without = new HashSet<>();

    @Option(
            names = "--scale",
            paramLabel = "SERVICE=N",
            split = ",",
            converter = {UseDefaultConverter.class, WholeNumber.Instances.class},
            description = "Starts so many instances of a service, such as outbox-relay=2. Repeatable.")
    private Map<String, Integer> scale = new HashMap<>();

    @Option(
            names = "--secure",
            description =
                    "TLS, logins and ACLs everywhere, with generated secrets. The data directory stays secured: see"
                            + " docs/security.md.")
    private boolean secure;

    @Option(
            names = "--connect",
            description = "Also starts a Kafka Connect worker with a source and a sink: see docs/connect.md.")
    private boolean connect;

    @Option(
            names = "--tiered",
            description = "Gives the brokers an object store for old events. The data directory stays tiered: see"
                    + " docs/broker/tiered-storage.md.")
    private boolean tiered;

    @Option(
            names = "--brokers",
            paramLabel = "N",
            converter = WholeNumber.Brokers.class,
            description =
                    "How many brokers a new platform has: 3 or more, of which one may fail, or 1, which needs less"
                            + " memory; 3 by default, and 1 in a project.")
    private int brokers;

    @Option(
            names = "--bootstrap-servers",
            paramLabel = "LIST",
            description = "Use this Kafka cluster and start no broker. Also HIGHWATER_BOOTSTRAP_SERVERS in the"
                    + " environment; HIGHWATER_KAFKA_* is the login there: see docs/running-on-kafka.md.")
    private String bootstrapServers = "";

    /// Set by `up --detach` for the runner that it starts, whose ports are not the user's options.
    @Option(names = "--in-background", hidden = true)
    private boolean inBackground;

    @Mixin
    private ClassArchiveOption classArchives = new ClassArchiveOption();

    @Mixin
    private HealthTimeoutOption healthTimeout = new HealthTimeoutOption();

    @Override
    public Integer call() throws InterruptedException {
        var layout = new ProcessLayout(light, without, scale);
        RunDirectory directory = highwater().directory();
        PortOptions portOptions = highwater().portOptions();
        Ports ports = portOptions
                .ports(brokers(directory))
                .withBootstrapServers(KafkaClusterOptions.of(bootstrapServers, directory));
        if (!connect && !highwater().namedPorts().containsKey(Ports.CONNECT)) {
            // The worker runs if it has a port, and a remembered one is no request for it.
            ports = ports.without(Set.of(Ports.CONNECT));
        }
        var installation = highwater().installation().withClassArchives(classArchives.areWritten());
        // If a platform is already running, the start is rejected below and must change nothing.
        if (!inBackground && directory.runner().isEmpty()) {
            remember(portOptions, directory);
        }
        if (tiered && directory.runner().isEmpty()) {
            new TieredHistory(directory).switchOn(ports);
        }
        if (secure && directory.runner().isEmpty()) {
            directory.folder("run");
            directory.secrets().secure();
        }
        var platform = new Platform(
                installation, directory, connect ? ports.withConnect(portOptions.offset()) : ports, layout);
        return detach
                ? platform.startDetached(healthTimeout.duration())
                : platform.runInForeground(healthTimeout.duration(), verbose);
    }

    private static void remember(PortOptions options, RunDirectory directory) {
        if (!options.equals(PortOptions.NONE) && options.equals(directory.portOptions())) {
            System.out.printf("%s as last time; --port-offset 0 returns to the usual ports%n", options);
        }
        directory.writePortOptions(options);
    }

    /// Returns the number of brokers. An existing cluster keeps its size, because its brokers store the membership.
    private int brokers(RunDirectory directory) {
        if (brokers == 2) {
            throw new PlatformException("two brokers lose their quorum when one is down; use 1, or 3 or more");
        }
        int there = directory.isNew() ? 0 : directory.ports().brokers().size();
        if (there > 0 && brokers > 0 && brokers != there) {
            throw new PlatformException(
                    "the platform in %s has %s broker(s). './highwater broker add' adds one to three and more; another number begins with an empty --data DIR"
                            .formatted(directory.root(), there));
        }
        if (there > 0) {
            return there;
        }
        return brokers > 0 ? brokers : Ports.defaultBrokers();
    }
}
