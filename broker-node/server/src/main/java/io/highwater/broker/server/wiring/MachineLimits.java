package io.highwater.broker.server.wiring;

import io.highwater.broker.server.limit.Limit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The maximum capacities of this process, derived from its heap size and open file limit.
final class MachineLimits {
    /// The heap per replica. With 128 MB, a broker becomes slow at 16,000 replicas and fails at 20,000.
    private static final long HEAP_BYTES_PER_REPLICA = 12 * 1024;

    /// Upper bound for tracked producers, so that a scan of all of them takes only milliseconds.
    private static final int MAX_PRODUCERS = 500_000;

    private static final Path LIMITS = Path.of("/proc/self/limits");
    private static final Pattern OPEN_FILES = Pattern.compile("(?m)^Max open files\\s+(\\d+)");

    private MachineLimits() {}

    static int replicas() {
        // Each replica has one file open, and one more for each closed segment.
        return (int) Math.min(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_REPLICA, openFiles() / 2);
    }

    /// Returns the producer limit. At about 280 bytes per producer and partition, they use a seventh of the heap.
    static long producers() {
        return Math.min(Limit.PRODUCERS.capacity(Runtime.getRuntime().maxMemory()), MAX_PRODUCERS);
    }

    /// Returns the connection limit. Sockets use file descriptors, and must leave enough for the logs.
    static long connections() {
        return Math.min(Limit.CONNECTIONS.capacity(Runtime.getRuntime().maxMemory()), openFiles() / 3);
    }

    static long pendingLogins() {
        return Math.min(Limit.PENDING_LOGINS.capacity(Runtime.getRuntime().maxMemory()), openFiles() / 24);
    }

    private static long openFiles() {
        if (!Files.isReadable(LIMITS)) {
            return Integer.MAX_VALUE;
        }
        try {
            Matcher found = OPEN_FILES.matcher(Files.readString(LIMITS));
            return found.find() ? Long.parseLong(found.group(1)) : Integer.MAX_VALUE;
        } catch (IOException _) {
            return Integer.MAX_VALUE;
        }
    }
}
