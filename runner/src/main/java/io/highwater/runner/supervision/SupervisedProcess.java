package io.highwater.runner.supervision;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.ProcessControlFiles;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.launch.ProcessSpec;
import io.highwater.runner.output.LogAggregator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// A process and its watcher thread, which starts it and restarts it with exponential back-off when it exits.
///
/// Thread-safety: [#start] and [#stop] are called by one owner; all other methods by any thread.
final class SupervisedProcess {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(20);

    /// The uptime after which a process counts as recovered, and its back-off is reset.
    private static final Duration STEADY = Duration.ofSeconds(30);

    static final Duration STOP_TIMEOUT = Duration.ofSeconds(45);

    private static final String KILLED = "was killed by signal ";

    /// Exits by SIGINT, SIGKILL and SIGTERM, which do not count as failures.
    private static final List<String> BY_OTHERS = List.of(KILLED + 2, KILLED + 9, KILLED + 15);

    private final ProcessSpec spec;
    private final RunDirectory directory;
    private final LogAggregator logAggregator;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final AtomicReference<@Nullable Process> current = new AtomicReference<>();
    private final AtomicInteger restarts = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();
    private final CountDownLatch mayRestart = new CountDownLatch(1);
    private volatile @Nullable String lastEnd;
    private @Nullable Thread watcher;

    SupervisedProcess(ProcessSpec spec, RunDirectory directory, LogAggregator logAggregator) {
        this.spec = spec;
        this.directory = directory;
        this.logAggregator = logAggregator;
    }

    ProcessSpec spec() {
        return spec;
    }

    String name() {
        return spec.name();
    }

    /// Returns whether the runner is still unpacking or initialising files for the first launch.
    boolean isPreparing() {
        return current.get() == null && restarts.get() == 0;
    }

    boolean isDown() {
        Process running = current.get();
        return running == null || !running.isAlive();
    }

    /// Returns the CPU time of the process and its descendants, or zero while it is down.
    Duration processorTime() {
        Process running = current.get();
        return running == null || !running.isAlive() ? Duration.ZERO : ProcessorTime.of(running.toHandle());
    }

    /// Describes the last exit, such as "ended with exit code 1"; empty if there was none.
    Optional<String> lastEnd() {
        return Optional.ofNullable(lastEnd);
    }

    /// Enables restarts of an optional process, which is not restarted until it has been healthy.
    void markHealthy() {
        mayRestart.countDown();
    }

    int restarts() {
        return restarts.get();
    }

    /// Returns how often the process has failed to launch or has exited without being killed.
    int failures() {
        return failures.get();
    }

    void start() {
        logAggregator.follow(spec.name());
        spec.hosted().forEach(application -> logAggregator.follow(application.name()));
        new ProcessControlFiles(directory).offer(spec.name(), spec.probes(directory.ports()));
        watcher = Thread.ofPlatform().name("watch-" + spec.name()).start(this::watch);
    }

    /// Requests a graceful shutdown, and kills the process if it does not exit in time.
    void stop() {
        stopping.countDown();
        mayRestart.countDown();
        Process running = current.get();
        if (running != null) {
            terminate(running);
        }
        try {
            if (watcher != null) {
                watcher.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void watch() {
        Duration pause = FIRST_PAUSE;
        while (!isStopping()) {
            long begin = System.nanoTime();
            String end = runOnce();
            lastEnd = end;
            if (!BY_OTHERS.contains(end)) {
                failures.incrementAndGet();
            }
            if (!awaitRestartPermission()) {
                return;
            }
            if (waitWhileHeld(end)) {
                pause = FIRST_PAUSE;
                continue;
            }
            Duration lived = Duration.ofNanos(System.nanoTime() - begin);
            // A process that was asked to end, as by `restart`, has not crashed.
            pause = lived.compareTo(STEADY) > 0 || end.equals(KILLED + 15) ? FIRST_PAUSE : pause;
            restarts.incrementAndGet();
            logAggregator.warn(String.format(
                    Locale.ROOT, "%s %s; starting it again in %.1f s", spec.name(), end, pause.toMillis() / 1e3));
            if (pauseUnlessStopping(pause)) {
                return;
            }
            pause = pause.multipliedBy(2).compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : pause.multipliedBy(2);
        }
    }

    /// Waits until the process may be restarted. Returns false if it is being stopped.
    private boolean awaitRestartPermission() {
        try {
            if (spec.kind() == ProcessSpec.Kind.OPTIONAL) {
                mayRestart.await();
            }
            return !isStopping();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Waits while the process has a hold file, and returns whether it had one.
    private boolean waitWhileHeld(String end) {
        var holds = new ProcessControlFiles(directory);
        var until = holds.heldUntil(spec.name());
        if (until.isEmpty()) {
            return false;
        }
        logAggregator.warn("%s %s; it stays down until %s".formatted(spec.name(), end, until.get()));
        while (holds.heldUntil(spec.name()).isPresent()) {
            if (pauseUnlessStopping(FIRST_PAUSE)) {
                break;
            }
        }
        return true;
    }

    /// Runs the process until it exits, and returns a description of the exit.
    private String runOnce() {
        try {
            Process started = launch(spec.command().prepare());
            current.set(started);
            writePid(started);
            if (isStopping()) {
                terminate(started);
            }
            int exitCode = started.waitFor();
            directory.removePid(spec.name());
            return exitCode > 128 ? KILLED + (exitCode - 128) : "ended with exit code " + exitCode;
        } catch (IOException | PlatformException e) {
            return notStarted(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            // A library may throw this. If it ended the watcher thread, startup would wait forever.
            return notStarted(e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "is unsupervised, because its watcher thread was interrupted";
        }
    }

    /// Stops the process if the write fails: without a pid file it would outlive `down`, and be started twice.
    private void writePid(Process started) {
        try {
            directory.writePid(spec.name(), started.pid());
        } catch (PlatformException e) {
            terminate(started);
            throw e;
        }
    }

    /// Appends the cause of a failed launch to the process's log, where its own error would appear.
    private String notStarted(String cause) {
        try {
            Files.writeString(directory.log(spec.name()), cause + "\n", StandardOpenOption.APPEND);
            return "could not be started";
        } catch (IOException | PlatformException _) {
            return "could not be started: " + cause;
        }
    }

    private Process launch(List<String> command) throws IOException {
        var builder = new ProcessBuilder(command)
                .directory(directory.folder("run").toFile())
                .redirectErrorStream(true)
                // A pipe would break when the runner dies, and could take the process down with it.
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.log(spec.name()).toFile()));
        // Empty variables are removed, because they would override the process's own configuration file.
        spec.environment()
                .forEach(
                        (name, value) -> builder.environment().compute(name, (_, _) -> value.isEmpty() ? null : value));
        return builder.start();
    }

    private void terminate(Process running) {
        Signals.askToEnd(spec.name(), running.toHandle());
        try {
            if (!running.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                logAggregator.warn(
                        "%s did not stop in %s s and is killed".formatted(spec.name(), STOP_TIMEOUT.toSeconds()));
                running.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            running.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private boolean isStopping() {
        return stopping.getCount() == 0;
    }

    private boolean pauseUnlessStopping(Duration pause) {
        try {
            return stopping.await(pause.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
