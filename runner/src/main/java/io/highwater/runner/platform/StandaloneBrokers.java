package io.highwater.runner.platform;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.launch.Installation;
import io.highwater.runner.launch.ProcessSpec;
import io.highwater.runner.launch.Processes;
import io.highwater.runner.topology.Ports;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Runs the bundled brokers temporarily, without the rest of the platform, so that their data can be read.
public final class StandaloneBrokers implements AutoCloseable {
    private static final long POLL_MS = 100;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    private final RunDirectory directory;
    private final Map<String, Process> children = new LinkedHashMap<>();

    private StandaloneBrokers(RunDirectory directory) {
        this.directory = directory;
    }

    /// Returns an instance that runs no brokers, for a source cluster that need not be started.
    public static StandaloneBrokers none(RunDirectory directory) {
        return new StandaloneBrokers(directory);
    }

    /// Starts the brokers and returns when all are healthy.
    public static StandaloneBrokers start(
            Installation installation, RunDirectory directory, Ports ports, Duration timeout)
            throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        var brokers = new StandaloneBrokers(directory);
        List<ProcessSpec> processes = new Processes(installation, ports).brokers();
        try {
            for (ProcessSpec process : processes) {
                brokers.launch(process);
            }
        } catch (IOException e) {
            brokers.close();
            throw new PlatformException("cannot start the broker: " + e.getMessage(), e);
        }
        for (ProcessSpec process : processes) {
            brokers.awaitWell(process, deadline);
        }
        return brokers;
    }

    private void launch(ProcessSpec process) throws IOException {
        Process child = new ProcessBuilder(process.command().prepare())
                .directory(directory.folder("run").toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.log(process.name()).toFile()))
                .start();
        children.put(process.name(), child);
        // If this runner is killed, the next 'up' finds the broker by its pid and stops it.
        directory.writePid(process.name(), child.pid());
    }

    private void awaitWell(ProcessSpec process, long deadline) throws InterruptedException {
        while (!process.health().isWell()) {
            if (!children.values().stream().allMatch(Process::isAlive) || System.nanoTime() > deadline) {
                close();
                throw new PlatformException(
                        "%s does not start; its log is %s".formatted(process.name(), directory.log(process.name())));
            }
            Thread.sleep(POLL_MS);
        }
    }

    @Override
    public void close() {
        children.values().forEach(Process::destroy);
        for (Process child : children.values()) {
            try {
                if (!child.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                    child.destroyForcibly().waitFor();
                }
            } catch (InterruptedException e) {
                child.destroyForcibly();
                Thread.currentThread().interrupt();
            }
        }
        children.keySet().forEach(directory::removePid);
    }
}
