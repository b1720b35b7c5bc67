package io.highwater.runner.supervision;

import io.highwater.runner.directory.ProcessControlFiles;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.launch.ProcessSpec;
import io.highwater.runner.output.LogAggregator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Manages the processes that a runner keeps running.
///
/// Thread-safety: none.
public final class Supervisor {
    private final List<SupervisedProcess> processes = new ArrayList<>();
    private final RunDirectory directory;
    private final LogAggregator logAggregator;

    /// @param initial the initial processes, which the caller starts in its own order
    public Supervisor(List<ProcessSpec> initial, RunDirectory directory, LogAggregator logAggregator) {
        this.directory = directory;
        this.logAggregator = logAggregator;
        initial.forEach(spec -> processes.add(new SupervisedProcess(spec, directory, logAggregator)));
    }

    public List<SupervisedProcess> ofKind(ProcessSpec.Kind... kinds) {
        return processes.stream()
                .filter(process -> List.of(kinds).contains(process.spec().kind()))
                .toList();
    }

    /// Stops the processes that are not in `wanted`, and starts the new ones. The others keep their configuration.
    public void changeTo(List<ProcessSpec> wanted) throws InterruptedException {
        var names = wanted.stream().map(ProcessSpec::name).toList();
        var surplus = processes.stream()
                .filter(process -> !names.contains(process.name()))
                .toList();
        surplus.forEach(process -> logAggregator.say("stopping " + process.name()));
        stopTogether(surplus);
        surplus.forEach(process -> new ProcessControlFiles(directory).withdraw(process.name()));
        processes.removeAll(surplus);

        for (ProcessSpec spec : wanted) {
            if (processes.stream().anyMatch(process -> process.name().equals(spec.name()))) {
                new ProcessControlFiles(directory).offer(spec.name(), spec.probes(directory.ports()));
            } else {
                takeFromHost(spec.name());
                logAggregator.say("starting " + spec.name());
                var added = new SupervisedProcess(spec, directory, logAggregator);
                processes.add(added);
                added.start();
            }
        }
    }

    /// If the shared JVM has run the application, asks it to close that, and waits until the port is free.
    private void takeFromHost(String application) throws InterruptedException {
        if (directory.layout().apart().contains(application)) {
            new ProcessControlFiles(directory).setApart(application);
            var giveUpAt = Instant.now().plus(SupervisedProcess.STOP_TIMEOUT);
            while (directory.ports().isInUse(application) && Instant.now().isBefore(giveUpAt)) {
                Thread.sleep(50);
            }
        }
    }

    /// Stops all services in parallel, and then the infrastructure.
    public void stopAll() {
        logAggregator.say("stopping");
        stopTogether(ofKind(ProcessSpec.Kind.SERVICE));
        stopTogether(ofKind(ProcessSpec.Kind.INFRASTRUCTURE, ProcessSpec.Kind.OPTIONAL));
        logAggregator.say("stopped");
    }

    private static void stopTogether(List<SupervisedProcess> processes) {
        processes.stream()
                .map(process -> Thread.ofPlatform().start(process::stop))
                .toList()
                .forEach(Supervisor::awaitEnd);
    }

    public static void awaitEnd(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
