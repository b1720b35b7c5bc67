package io.highwater.runner.directory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// Detects the exit of a process that is not a child of this one. In a container without an init process, it remains as
/// a zombie, which [ProcessHandle] reports as alive.
public final class ProcessExit {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /// The thread count matters: a zombie holds its files and ports until its other threads have exited.
    private static final List<String> ZOMBIE = List.of("State:\tZ (zombie)", "Threads:\t1");

    private ProcessExit() {}

    public static boolean hasEnded(ProcessHandle process) {
        return isZombie(process) || !process.isAlive();
    }

    /// Returns whether the process exited within the timeout.
    public static boolean await(ProcessHandle process, Duration timeout) {
        long beginNs = System.nanoTime();
        while (!hasEnded(process)) {
            if (System.nanoTime() - beginNs > timeout.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return true;
    }

    private static boolean isZombie(ProcessHandle process) {
        try {
            return Files.readAllLines(Path.of("/proc", String.valueOf(process.pid()), "status"))
                    .containsAll(ZOMBIE);
        } catch (IOException _) {
            // The process no longer exists, or this is not Linux.
            return false;
        }
    }
}
