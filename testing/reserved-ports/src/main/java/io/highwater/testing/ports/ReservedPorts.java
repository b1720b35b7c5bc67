package io.highwater.testing.ports;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reserves ports for servers that start later or restart. A port found by binding to 0 could meanwhile be assigned to
/// another socket. Reserved ports are below the ephemeral range, and a file lock excludes the user's other JVMs.
///
/// Thread-safety: any thread.
public final class ReservedPorts {
    private static final int FIRST = 30_100;
    private static final int COUNT = 32_768 - FIRST;
    private static final Set<Integer> TRIED = new HashSet<>();

    private static @Nullable FileChannel locks;

    private ReservedPorts() {}

    /// Returns a free port, which stays reserved until this JVM exits.
    ///
    /// @throws IllegalStateException if all ports are taken
    public static int take() {
        // A random start avoids collisions between builds that share a machine or engine, but not the lock file.
        return takeFrom(FIRST + ThreadLocalRandom.current().nextInt(COUNT));
    }

    /// Returns `count` distinct ports, each reserved as by [#take()].
    public static List<Integer> take(int count) {
        return Stream.generate(ReservedPorts::take).limit(count).toList();
    }

    /// Reserves the given port, or the next available one.
    static synchronized int takeFrom(int wanted) {
        try {
            if (locks == null) {
                String name = "highwater-ports-%s.lock".formatted(System.getProperty("user.name"));
                locks = FileChannel.open(Path.of(System.getProperty("java.io.tmpdir"), name), CREATE, WRITE);
            }
            for (int skipped = 0; skipped < COUNT; skipped++) {
                int port = FIRST + (wanted - FIRST + skipped) % COUNT;
                if (TRIED.add(port) && locks.tryLock(port, 1, false) != null && isFree(port)) {
                    return port;
                }
            }
            throw new IllegalStateException("the %s ports from %s on are all taken".formatted(COUNT, FIRST));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isFree(int port) throws IOException {
        try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (BindException _) {
            return false;
        }
    }
}
