package io.highwater.runner.move;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.kafka.internal.AccessSettings;
import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.launch.Installation;
import io.highwater.runner.platform.MovedRelay;
import io.highwater.runner.platform.Platform;
import io.highwater.runner.platform.StandaloneBrokers;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;

/// Moves a platform to another cluster: copies while it runs, stops it, copies the rest, and starts it on the target.
/// Outbox rows that were not yet relayed are sent to the new cluster. If the copy fails, the platform continues on the
/// old cluster.
///
/// @param healthTimeout how long the platform may take to become healthy again
public record ClusterMigration(
        Installation installation,
        RunDirectory directory,
        ClusterAddress target,
        Duration healthTimeout,
        PrintStream out) {
    private static final String REPLICATION_FACTOR = "HIGHWATER_TOPICS_REPLICATION_FACTOR";

    /// Performs the move and returns the exit code.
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

    /// Prints what [#run] would do, and returns 0 only if the move could start. A running platform is not
    /// interrupted; the brokers of a stopped one are started for the duration of the check.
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

    /// The runner cannot stop services that it did not start, and they would keep writing to the old cluster.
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

    /// Checks that the platform can restart after the stop: on the source if the copy fails, otherwise on the
    /// target, with the credentials from the environment.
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
        new MovedRelay(directory).noteMove();
        directory.writeHome(target.bootstrapServers());
        ProcessLayout layout = directory.layout();
        if (layout.instancesOf(Ports.RELAY).size() > 1) {
            out.println(
                    "only one relay starts on the new cluster, to resume from the position files; once it is healthy, './highwater scale' can add standbys");
            layout = layout.scaled(Ports.RELAY, 1);
        }
        return new Platform(installation, directory, ports.withBootstrapServers(target.bootstrapServers()), layout);
    }

    /// Starts only the bundled brokers, or nothing if the source is an external cluster.
    private StandaloneBrokers loneBrokers(Ports ports) throws InterruptedException {
        return ports.isBrokerBundled()
                ? StandaloneBrokers.start(installation, directory, ports, healthTimeout)
                : StandaloneBrokers.none(directory);
    }

    private ClusterAddress source(Ports ports) {
        return new ClusterAddress(ports.effectiveBootstrapServers(), directory.kafkaLogin(ports));
    }

    /// Returns the replication factor with which the services create topics; -1 is the cluster's default.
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
