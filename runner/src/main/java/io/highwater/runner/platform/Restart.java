package io.highwater.runner.platform;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.ProcessControlFiles;
import io.highwater.runner.directory.ProcessExit;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.launch.Applications;
import io.highwater.runner.launch.HealthCheck;
import io.highwater.runner.launch.Installation;
import io.highwater.runner.output.Logs;
import io.highwater.runner.supervision.Signals;
import io.highwater.runner.topology.Instance;
import io.highwater.runner.topology.ProcessLayout;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Builds one service of a running platform, and replaces its instances one after the other. The runner starts each
/// again, and takes the jar anew for that.
///
/// @param timeout how long each instance may take to stop and to become healthy
public record Restart(Installation installation, Duration timeout, PrintStream out) {
    private static final long POLL_MS = 100;
    private static final int LINES_OF_A_FAILURE = 30;

    /// @throws PlatformException if a new instance does not start, or the build fails; the old ones then run on
    public void restart(String service) throws InterruptedException {
        RunDirectory directory = installation.directory();
        refuseUnavailable(service);
        installation.build(ServiceCatalog.current().get(service).module());
        for (Instance instance : directory.layout().instancesOf(service)) {
            if (!instance.isFirst() || !directory.layout().isLeftOut(service)) {
                restartInstance(instance.name(), directory);
            }
        }
    }

    private void refuseUnavailable(String service) {
        RunDirectory directory = installation.directory();
        Scaling.requireStarted(directory);
        if (!ProcessLayout.applications().contains(service)) {
            throw new PlatformException(
                    "the running platform has the services %s, but not '%s'. After a change to %s, stop and start it"
                            .formatted(String.join(", ", ProcessLayout.applications()), service, ServiceCatalog.FILE));
        }
        if (directory.layout().instancesOf(service).size()
                <= (directory.layout().isLeftOut(service) ? 1 : 0)) {
            throw new PlatformException(
                    "the runner runs no instance of %s; see './highwater status'".formatted(service));
        }
    }

    private void restartInstance(String name, RunDirectory directory) throws InterruptedException {
        new ProcessControlFiles(directory).heldUntil(name).ifPresent(until -> {
            throw new PlatformException("%s stays down until %s".formatted(name, until));
        });
        Optional<ProcessHandle> old = directory.handle(name);
        if (directory.layout().hosted().contains(name)) {
            out.printf("%s leaves the shared JVM, and has its own until the platform stops%n", name);
            Scaling.change(directory, layout -> layout.withApart(name));
        }
        old.ifPresent(process -> Signals.askToEnd(name, process));
        awaitSuccessor(name, old, directory);
        out.printf(
                "%s is healthy at http://localhost:%s%n",
                name, directory.ports().of(name));
    }

    private void awaitSuccessor(String name, Optional<ProcessHandle> old, RunDirectory directory)
            throws InterruptedException {
        var health = HealthCheck.http(directory.ports().of(name), Applications.HEALTH);
        var giveUpAt = Instant.now().plus(timeout);
        Optional<ProcessHandle> successor = Optional.empty();
        while (successor.isEmpty() || !health.isWell()) {
            Thread.sleep(POLL_MS);
            Scaling.requireStarted(directory);
            if (successor.filter(ProcessExit::hasEnded).isPresent()) {
                out.println(Logs.lastLines(directory.log(name), LINES_OF_A_FAILURE));
                throw new PlatformException(
                        "%s does not start, and the runner keeps trying. Mend it, and restart it again"
                                .formatted(name));
            }
            if (Instant.now().isAfter(giveUpAt)) {
                String complaint = successor.isEmpty() ? "does not stop" : health.complaint();
                throw new PlatformException("%1$s %2$s; see './highwater logs %1$s'".formatted(name, complaint));
            }
            if (successor.isEmpty()) {
                successor = directory.handle(name).filter(process -> !old.equals(Optional.of(process)));
            }
        }
    }
}
