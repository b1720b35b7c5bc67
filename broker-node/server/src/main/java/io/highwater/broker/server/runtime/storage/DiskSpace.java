package io.highwater.broker.server.runtime.storage;

import io.highwater.broker.log.store.Disk;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/// The free space of one log directory, and its reserve, which producers may not use.
///
/// Writers draw on an allowance, and query the file system only when it is used up. The allowance is a fraction of the
/// space above the reserve, because other directories and nodes may share the file system.
///
/// Thread-safety: any thread.
public final class DiskSpace {
    /// The value of `highwater.disk.reserve.bytes` that derives the reserve from the disk size.
    public static final long AUTOMATIC = -1;

    private static final long DEFAULT_RESERVE_BYTES = 64L << 20;
    private static final int RESERVES_IN_A_SMALL_DISK = 8;
    private static final int ALLOWANCES_IN_THE_ROOM = 8;

    /// Caps the low-space threshold: a few percent of a large disk can last a small cluster for days.
    private static final long LOW_BYTES = 5L << 30;

    private static final int LOW_PARTS = 4;

    /// The shortage threshold of a disk without a reserve; about one batch.
    private static final long LEAST_BYTES = 1L << 20;

    private final Disk disk;
    private final Path directory;
    private final long configuredBytes;
    private final LongAdder failedWrites = new LongAdder();
    private final AtomicLong allowance = new AtomicLong();
    private volatile long reserveBytes;

    /// One measurement of the file system.
    public record Usage(long freeBytes, long totalBytes, long reserveBytes) {
        /// Whether free space is low enough to warn the operator.
        public boolean isLow() {
            return isShort() || freeBytes < Math.min(LOW_BYTES, totalBytes / LOW_PARTS);
        }

        /// Whether producers are rejected, or soon will be.
        public boolean isShort() {
            return freeBytes / 2 < reserveBytes || freeBytes < Math.min(LEAST_BYTES, totalBytes / LOW_PARTS);
        }

        /// Whether producers are rejected.
        public boolean isFull() {
            return freeBytes < reserveBytes || freeBytes == 0;
        }
    }

    /// @param configuredBytes the reserve, or [#AUTOMATIC]
    DiskSpace(Disk disk, Path directory, long configuredBytes) {
        this.disk = disk;
        this.directory = directory;
        this.configuredBytes = configuredBytes;
    }

    /// Starts enforcing the reserve. Until then, startup may use all free space to replay the journal.
    void begin() {
        reserveBytes = reserveBytes(configuredBytes, disk.totalBytes(directory));
    }

    /// Returns the reserve for a file system; 0 if its size is unknown.
    public static long reserveBytes(long configuredBytes, long totalBytes) {
        return configuredBytes == AUTOMATIC || totalBytes == 0
                ? Math.min(DEFAULT_RESERVE_BYTES, totalBytes / RESERVES_IN_A_SMALL_DISK)
                : configuredBytes;
    }

    public Path directory() {
        return directory;
    }

    long reserveBytes() {
        return reserveBytes;
    }

    /// Returns the current usage; empty if the file system reports no size, or the directory no longer exists.
    public Optional<Usage> measure() {
        long totalBytes = disk.totalBytes(directory);
        return totalBytes == 0 ? Optional.empty() : Optional.of(new Usage(freeBytes(), totalBytes, reserveBytes));
    }

    /// Queries the free space. A missing directory counts as unlimited, so that its writes fail with their real
    /// cause.
    long freeBytes() {
        long freeBytes = disk.usableBytes(directory);
        allowance.set((freeBytes - reserveBytes) / ALLOWANCES_IN_THE_ROOM);
        return freeBytes == 0 && disk.totalBytes(directory) == 0 ? Long.MAX_VALUE : freeBytes;
    }

    /// Counts a write, and returns whether it certainly leaves the reserve free. Even a few bytes may occupy a
    /// block.
    boolean allows(long bytes) {
        return reserveBytes == 0 || allowance.addAndGet(-bytes - Disk.BLOCK_BYTES) > 0;
    }

    /// Whether only the reserve is left.
    public boolean refusesProducers() {
        return reserveBytes > 0 && allowance.get() <= 0 && freeBytes() < reserveBytes;
    }

    /// Counts a write that failed for lack of space. Exhausted inodes or a quota can cause that despite free bytes.
    void writeFailed() {
        failedWrites.increment();
    }

    /// Returns the number of [#writeFailed] calls.
    public long failedWrites() {
        return failedWrites.sum();
    }
}
