package io.highwater.runner.chaos;

import io.highwater.runner.directory.ProcessControlFiles;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.log.FileTailer;
import io.highwater.runner.log.LineParser;
import io.highwater.runner.supervision.Signals;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Restarts a service while PostgreSQL, which has all databases, is down.
record DatabaseOutage(RunDirectory directory) {
    private static final long POLL_MS = 200;

    /// The timeout of each step. All work is blocked meanwhile, and sagas time out after a few minutes.
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// The message that a service logs while its database is unreachable.
    private static final String WAITING = "waiting for jdbc:";

    /// Stops PostgreSQL, restarts the process, and lets PostgreSQL start once the new process is waiting for it.
    ///
    /// @return false if the process did not reach that point in time
    boolean restart(String process, ProcessHandle handle) throws InterruptedException {
        var holds = new ProcessControlFiles(directory);
        var onCtrlC = new Thread(() -> holds.release(Ports.POSTGRES));
        Runtime.getRuntime().addShutdownHook(onCtrlC);
        try {
            holds.hold(Ports.POSTGRES, "chaos has restarted " + process);
            directory.handle(Ports.POSTGRES).ifPresent(postgres -> Signals.askToEnd(Ports.POSTGRES, postgres));
            if (!await(() -> directory.handle(Ports.POSTGRES).isEmpty())) {
                directory.handle(Ports.POSTGRES).ifPresent(ProcessHandle::destroyForcibly);
            }
            Signals.askToEnd(process, handle);
            return await(() -> !handle.isAlive()) && awaitComplaint(process);
        } finally {
            holds.release(Ports.POSTGRES);
            Runtime.getRuntime().removeShutdownHook(onCtrlC);
        }
    }

    private boolean awaitComplaint(String process) throws InterruptedException {
        var services = process.equals(ProcessLayout.HOST) ? directory.layout().hosted() : List.of(process);
        var logs = services.stream()
                .map(name -> FileTailer.fromNow(directory.log(name), new LineParser(name, Clock.systemUTC())))
                .toList();
        return await(() -> logs.stream()
                .flatMap(log -> log.newLines().stream())
                .anyMatch(line -> line.text().contains(WAITING)));
    }

    private static boolean await(BooleanSupplier condition) throws InterruptedException {
        var end = Instant.now().plus(TIMEOUT);
        while (!condition.getAsBoolean()) {
            if (Instant.now().isAfter(end)) {
                return false;
            }
            Thread.sleep(POLL_MS);
        }
        return true;
    }
}
