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
    /// The value of `highwater.disk.reserve.bytes` that lets the size of the disk decide.
    public static final long AUTOMATIC = -1;

    private static final long DEFAULT_RESERVE_BYTES = 64L << 20;
    private static final int RESERVES_IN_A_SMALL_DISK = 8;
    private static final int ALLOWANCES_IN_THE_ROOM = 8;

    /// A large disk with a few percent left still has room for days of a small cluster.
    private static final long LOW_BYTES = 5L << 30;

    private static final int LOW_PARTS = 4;

    /// A disk without a reserve is short of space below this, which is about one batch.
    private static final long LEAST_BYTES = 1L << 20;

    private final Disk disk;
    private final Path directory;
    private final long configuredBytes;
    private final LongAdder failedWrites = new LongAdder();
    private final AtomicLong allowance = new AtomicLong();
    private volatile long reserveBytes;

    /// One measurement of the file system.
    public record Usage(long freeBytes, long totalBytes, long reserveBytes) {
        /// Whether an operator should hear of it.
        public boolean isLow() {
            return isShort() || freeBytes < Math.min(LOW_BYTES, totalBytes / LOW_PARTS);
        }

        /// Whether producers are refused, or will be soon.
        public boolean isShort() {
            return freeBytes / 2 < reserveBytes || freeBytes < Math.min(LEAST_BYTES, totalBytes / LOW_PARTS);
        }

        /// Whether producers are refused.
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

    /// The reserve holds from now on. Before, a start restores the journal with whatever room there is.
    void begin() {
        reserveBytes = reserveBytes(configuredBytes, disk.totalBytes(directory));
    }

    /// The reserve of a file system; none if its size is unknown.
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

    /// Empty when the file system does not tell, or the directory is gone.
    public Optional<Usage> measure() {
        long totalBytes = disk.totalBytes(directory);
        return totalBytes == 0 ? Optional.empty() : Optional.of(new Usage(freeBytes(), totalBytes, reserveBytes));
    }

    /// Asks the file system. A directory that is gone reports no room, but its writes must fail for their real reason.
    long freeBytes() {
        long freeBytes = disk.usableBytes(directory);
        allowance.set((freeBytes - reserveBytes) / ALLOWANCES_IN_THE_ROOM);
        return freeBytes == 0 && disk.totalBytes(directory) == 0 ? Long.MAX_VALUE : freeBytes;
    }

    /// Counts a write, and returns whether it is known to leave the reserve alone. Even a few bytes may take a block.
    boolean allows(long bytes) {
        return reserveBytes == 0 || allowance.addAndGet(-bytes - Disk.BLOCK_BYTES) > 0;
    }

    /// Whether nothing but the reserve is left.
    public boolean refusesProducers() {
        return reserveBytes > 0 && allowance.get() <= 0 && freeBytes() < reserveBytes;
    }

    /// The file system has refused a write. It may report free space all the same, if it lacks inodes or has a quota.
    void writeFailed() {
        failedWrites.increment();
    }

    /// How often [#writeFailed] was called.
    public long failedWrites() {
        return failedWrites.sum();
    }
}
