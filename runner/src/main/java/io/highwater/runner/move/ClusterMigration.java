package io.highwater.runner.move;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.kafka.AccessSettings;
import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.launch.Installation;
import io.highwater.runner.platform.Platform;
import io.highwater.runner.platform.StandaloneBrokers;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;

/// Moves a platform to another cluster: copies while it runs, stops it, copies the rest, starts it over
/// there. Rows that were not relayed yet stay in the outboxes and are sent to the new cluster. When
/// something goes wrong before the end, the platform runs on where it was.
///
/// @param target        where to
/// @param healthTimeout how long the platform may take to be healthy again
public record ClusterMigration(
        Installation installation,
        RunDirectory directory,
        ClusterAddress target,
        Duration healthTimeout,
        PrintStream out) {
    private static final String REPLICATION_FACTOR = "HIGHWATER_TOPICS_REPLICATION_FACTOR";

    /// Returns the exit code.
    public int run() throws InterruptedException {
        refuseLeftOut();
        Ports ports = directory.ports();
        boolean running = directory.runner().isPresent();
        if (running) {
            moveRunning(ports);
        } else {
            moveStopped(ports);
        }
        return 0;
    }

    /// Says what [#run] would do, and moves nothing. A running platform runs on. The brokers of a stopped one run while
    /// they are asked. Returns 0 only if the move could begin.
    public int preview() throws InterruptedException {
        refuseLeftOut();
        if (directory.isNew()) {
            throw new PlatformException(
                    "no platform ran in %s yet, so there is nothing to move".formatted(directory.root()));
        }
        Ports ports = directory.ports();
        boolean running = directory.runner().isPresent();
        try (var brokers = running ? StandaloneBrokers.none(directory) : loneBrokers(ports)) {
            int exitCode =
                    CopyPreview.of(source(ports), target, replicationFactor()).print(out);
            if (exitCode == 0) {
                ClusterCopy.refuseSameCluster(source(ports), target);
            }
            if (running) {
                out.printf(
                        "would stop %s, and start the platform again on %s%n",
                        String.join(", ", directory.processes()), target.bootstrapServers());
                if (exitCode == 0) {
                    refuseImpossibleStart(ports);
                }
            }
            return exitCode;
        }
    }

    /// What the runner has not started it cannot stop, and that would go on writing to the old cluster.
    private void refuseLeftOut() {
        var without = directory.layout().without();
        if (!without.isEmpty()) {
            throw new PlatformException(
                    "the platform was started without %s; stop that, and start the whole platform before a move"
                            .formatted(String.join(", ", without)));
        }
        for (ServiceDefinition service : ServiceCatalog.current().services()) {
            if (service.external() && directory.ports().isInUse(service.name())) {
                throw new PlatformException(
                        "%1$s is external and runs; stop it, and start it after the move with the new run/%1$s.env"
                                .formatted(service.name()));
            }
        }
    }

    /// A platform that is stopped must be able to start again: here if the copy fails, else on the target, where its
    /// processes log in as the environment says.
    private void refuseImpossibleStart(Ports ports) throws InterruptedException {
        installation.refuseIncomplete(ports.isBrokerBundled());
        ClusterCopy.refuseUnusable(
                new ClusterAddress(target.bootstrapServers(), AccessSettings.ofEnvironment(System.getenv())));
    }

    private void moveRunning(Ports ports) throws InterruptedException {
        refuseImpossibleStart(ports);
        try (var copy = openCopy(ports)) {
            copy.copy();
            long begin = System.nanoTime();
            Platform.stopDetached(directory);
            try {
                finish(ports, copy);
            } catch (PlatformException e) {
                new Platform(installation, directory, ports).startDetached(healthTimeout);
                throw new PlatformException(
                        "%s. Nothing was moved: the platform runs on where it was".formatted(e.getMessage()), e);
            }
            arrive(ports).startDetached(healthTimeout);
            out.printf(
                    Locale.ROOT,
                    "moved to %s; the platform was down for %.1f s%n",
                    target.bootstrapServers(),
                    seconds(begin));
        }
    }

    private void moveStopped(Ports ports) throws InterruptedException {
        try (var brokers = loneBrokers(ports);
                var copy = openCopy(ports)) {
            copy.finish();
        }
        arrive(ports);
        out.printf("moved to %s; './highwater up' starts it there%n", target.bootstrapServers());
    }

    private ClusterCopy openCopy(Ports ports) throws InterruptedException {
        ClusterCopy.refuseSameCluster(source(ports), target);
        return ClusterCopy.open(source(ports), target, replicationFactor(), out::println);
    }

    private void finish(Ports ports, ClusterCopy copy) throws InterruptedException {
        try (var brokers = loneBrokers(ports)) {
            copy.finish();
        }
    }

    private Platform arrive(Ports ports) {
        new RelayPositions(directory).gather();
        directory.writeHome(target.bootstrapServers());
        ProcessLayout layout = directory.layout();
        if (layout.instancesOf(Ports.RELAY).size() > 1) {
            out.println(
                    "one relay takes the positions there; once it is healthy, './highwater scale' can add standbys");
            layout = layout.scaled(Ports.RELAY, 1);
        }
        return new Platform(installation, directory, ports.withBootstrapServers(target.bootstrapServers()), layout);
    }

    /// The bundled brokers without the platform around them; nothing where the source is an external cluster.
    private StandaloneBrokers loneBrokers(Ports ports) throws InterruptedException {
        return ports.isBrokerBundled()
                ? StandaloneBrokers.start(installation, directory, ports, healthTimeout)
                : StandaloneBrokers.none(directory);
    }

    private ClusterAddress source(Ports ports) {
        return new ClusterAddress(ports.effectiveBootstrapServers(), directory.kafkaLogin(ports));
    }

    /// As the services have it, for topics that they would otherwise create.
    public static short replicationFactor() {
        String text = System.getenv().getOrDefault(REPLICATION_FACTOR, "-1");
        try {
            return Short.parseShort(text);
        } catch (NumberFormatException e) {
            throw new PlatformException("%s is a number but is '%s'".formatted(REPLICATION_FACTOR, text), e);
        }
    }

    private static double seconds(long begin) {
        return (System.nanoTime() - begin) / 1e9;
    }
}
