package io.highwater.broker.server.runtime.maintenance;

import java.util.concurrent.locks.LockSupport;

/// Blocks threads to limit their combined throughput, in bytes per second.
///
/// Thread-safety: any thread.
final class Throttler {
    private static final double NANOS_PER_SECOND = 1e9;
    /// Shorter waits are skipped.
    private static final long SHORTEST_NS = 1_000_000;

    private long freeAtNs = System.nanoTime();

    /// Records transferred bytes, and blocks until the rate allows more.
    void moved(int bytes, double bytesPerSecond) {
        if (bytesPerSecond >= Long.MAX_VALUE) {
            return;
        }
        long wait = reserve(bytes, bytesPerSecond);
        if (wait > SHORTEST_NS) {
            LockSupport.parkNanos(wait);
        }
    }

    private synchronized long reserve(int bytes, double bytesPerSecond) {
        long now = System.nanoTime();
        freeAtNs = Math.max(freeAtNs, now) + (long) (bytes / bytesPerSecond * NANOS_PER_SECOND);
        return freeAtNs - now;
    }
}
