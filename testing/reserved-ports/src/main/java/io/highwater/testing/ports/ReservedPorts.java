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

/// Ports for servers that start later, or start again. A port found by binding to 0 can meanwhile go to any other
/// socket. These lie below the ephemeral ports, and a file lock keeps them from the user's other JVMs.
///
/// Thread-safety: any thread.
public final class ReservedPorts {
    private static final int FIRST = 30_100;
    private static final int COUNT = 32_768 - FIRST;
    private static final Set<Integer> TRIED = new HashSet<>();

    private static @Nullable FileChannel locks;

    private ReservedPorts() {}

    /// A free port, reserved until this JVM ends.
    ///
    /// @throws IllegalStateException if all are taken
    public static int take() {
        // Builds that share a machine or a container engine, but not the lock file, must not all begin at one port.
        return takeFrom(FIRST + ThreadLocalRandom.current().nextInt(COUNT));
    }

    /// As many different ones as asked for, each as by [#take()].
    public static List<Integer> take(int count) {
        return Stream.generate(ReservedPorts::take).limit(count).toList();
    }

    /// This port, or the next one that can be reserved.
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
