package io.highwater.runner.platform;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.ProcessControlFiles;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.directory.StartReport;
import io.highwater.runner.launch.Applications;
import io.highwater.runner.launch.HealthCheck;
import io.highwater.runner.topology.Instance;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Changes a service's instance count in a running platform. The runner then starts or stops the instances.
///
/// @param timeout how long each instance may take to stop or to become healthy
public record Scaling(RunDirectory directory, Duration timeout, PrintStream out) {
    private static final long POLL_MS = 250;

    /// Returns when the surplus instances, those with the highest numbers, have exited and the others are healthy.
    ///
    /// @param count from 0 to [Instance#MOST]
    /// @param ports ports by instance name; only those of new instances are used
    /// @throws PlatformException on a timeout, or if the request is invalid, in which case nothing has changed
    public void scale(String service, int count, Map<String, Integer> ports) throws InterruptedException {
        ProcessLayout before = request(service, count, ports);
        for (Instance instance : Instance.upTo(Instance.MOST, service).subList(count, Instance.MOST)) {
            await(instance, () -> new ProcessControlFiles(directory).isOffered(instance.name()) ? "does not stop" : "");
            if (before.instancesOf(service).contains(instance)) {
                out.println(instance.name() + " has stopped");
            }
        }
        for (Instance instance : Instance.upTo(count, service)) {
            if (!before.without().contains(instance.name())) {
                int port = directory.ports().of(instance.name());
                await(instance, HealthCheck.http(port, Applications.HEALTH));
                out.printf("%s is healthy at http://localhost:%s%n", instance.name(), port);
            }
        }
    }

    private ProcessLayout request(String service, int count, Map<String, Integer> given) {
        return change(directory, before -> {
            ProcessLayout after = before.scaled(service, count);
            requireStarted(directory);
            var moved = new MovedRelay(directory);
            moved.noteHealthy(before);
            moved.refuseStandbys(after);
            var added = new ArrayList<>(after.instancesOf(service));
            added.removeAll(before.instancesOf(service));
            directory.writePorts(freePorts(added, given));
            return after;
        });
    }

    /// Stores a changed layout and returns the previous one. A file lock serializes concurrent commands.
    static ProcessLayout change(RunDirectory directory, UnaryOperator<ProcessLayout> change) {
        Path lock = directory.folder("run").resolve("scale.lock");
        try (var file = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = file.lock()) {
            ProcessLayout before = directory.layout();
            directory.writeLayout(change.apply(before));
            return before;
        } catch (IOException e) {
            throw new PlatformException("cannot use " + lock + ": " + e, e);
        }
    }

    private Ports freePorts(List<Instance> added, Map<String, Integer> given) {
        var own = new HashMap<>(given);
        own.keySet().retainAll(added.stream().map(Instance::name).toList());
        Ports ports = directory.ports().with(own);
        List<String> taken = ports.takenOf(added);
        if (!taken.isEmpty()) {
            throw new PlatformException(String.join("\nhighwater: ", taken));
        }
        return ports;
    }

    static void requireStarted(RunDirectory directory) {
        if (directory.runner().isEmpty()) {
            throw new PlatformException(
                    "no platform runs in %s; './highwater up' starts it".formatted(directory.root()));
        }
        if (!new StartReport(directory).outcome().equals(Optional.of(StartReport.Outcome.HEALTHY))) {
            throw new PlatformException(
                    "the platform is still starting; try again when './highwater status' shows it healthy");
        }
    }

    private void await(Instance instance, HealthCheck wanted) throws InterruptedException {
        long begin = System.nanoTime();
        for (String complaint = wanted.complaint(); !complaint.isEmpty(); complaint = wanted.complaint()) {
            requireStarted(directory);
            if (System.nanoTime() - begin > timeout.toNanos()) {
                throw new PlatformException("%s %s. The runner keeps trying; see './highwater logs %s'"
                        .formatted(instance.name(), complaint, instance.name()));
            }
            Thread.sleep(POLL_MS);
        }
    }
}
