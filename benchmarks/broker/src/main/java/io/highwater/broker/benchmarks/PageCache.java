package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.failover.Cluster;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;

/// Evicts a cluster's log segments, and no other files, from the page cache. Linux only; does not need root.
@SuppressWarnings("restricted")
final class PageCache {
    private static final int READ_ONLY = 0;
    private static final int DONT_NEED = 4;
    private static final MethodHandle OPEN = function("open", ValueLayout.ADDRESS, ValueLayout.JAVA_INT);
    private static final MethodHandle ADVISE = function(
            "posix_fadvise", ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT);
    private static final MethodHandle CLOSE = function("close", ValueLayout.JAVA_INT);

    private PageCache() {}

    static void evictLogsOf(Cluster cluster) throws IOException, InterruptedException {
        new ProcessBuilder("sync").start().waitFor();
        for (int node = 1; node <= cluster.nodes(); node++) {
            try (var open = Files.list(Path.of("/proc", String.valueOf(cluster.pid(node)), "fd"))) {
                open.filter(PageCache::isSegment).forEach(PageCache::evict);
            }
        }
    }

    private static boolean isSegment(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString().endsWith(".log");
        } catch (IOException _) {
            // The file descriptor was closed concurrently.
            return false;
        }
    }

    private static void evict(Path file) {
        try (var arena = Arena.ofConfined()) {
            int descriptor = (int) OPEN.invoke(arena.allocateFrom(file.toString()), READ_ONLY);
            ADVISE.invoke(descriptor, 0L, 0L, DONT_NEED);
            CLOSE.invoke(descriptor);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot evict " + file, e);
        }
    }

    private static MethodHandle function(String name, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(ValueLayout.JAVA_INT, arguments));
    }
}
