package io.highwater.runner.directory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// The end of a process that is no child of this one. In a container without an init process it remains as a zombie,
/// which [ProcessHandle] takes for alive.
public final class ProcessExit {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /// Until its other threads are gone, it still holds its files and ports.
    private static final List<String> ZOMBIE = List.of("State:\tZ (zombie)", "Threads:\t1");

    private ProcessExit() {}

    static boolean hasEnded(ProcessHandle process) {
        return isZombie(process) || !process.isAlive();
    }

    /// Returns whether it ended in time.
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
            // It is gone, or this is not Linux.
            return false;
        }
    }
}
