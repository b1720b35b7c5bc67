package io.highwater.broker.server.runtime.replication;

import io.highwater.broker.core.quota.TokenBucket;
import io.highwater.broker.core.quota.Windows;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.DoubleSupplier;

/// Limits the replication traffic of throttled replicas in one direction: `leader.replication.throttled.rate` for sent
/// bytes, `follower.replication.throttled.rate` for fetched bytes. In-sync replicas are never delayed, because
/// producers wait for them.
///
/// Thread-safety: any thread.
public final class ReplicationThrottle {
    /// The maximum delay, so that a changed rate takes effect within this time.
    private static final long LONGEST_MS = 1_000;

    private final DoubleSupplier bytesPerSecond;
    private final ReentrantLock lock = new ReentrantLock();
    private final TokenBucket bucket = new TokenBucket(new Windows(1, 1_000));

    /// @param bytesPerSecond supplies the current rate; negative for no limit
    public ReplicationThrottle(DoubleSupplier bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /// Returns the delay before more bytes may be copied; 0 if there is none.
    public long waitMs(long nowMs) {
        lock.lock();
        try {
            return Math.min(LONGEST_MS, bucket.throttleMs(rate(), nowMs));
        } finally {
            lock.unlock();
        }
    }

    /// Records transferred bytes.
    public void copied(long bytes, long nowMs) {
        lock.lock();
        try {
            bucket.take((double) bytes, rate(), nowMs);
        } finally {
            lock.unlock();
        }
    }

    private double rate() {
        double set = bytesPerSecond.getAsDouble();
        return set < 0 ? Double.MAX_VALUE : set;
    }
}
