package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.log.FlushTask;
import io.highwater.broker.log.LogConfig;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.server.runtime.shard.Alarm;

/// Makes a log durable in the background, one flush at a time. Appends that arrive while one is under way share the
/// next, and [Flushes] lets partitions share an fsync. In page-cache mode only closed segments are forced, and no
/// producer waits for it.
///
/// Thread-safety: none; owned by the partition's shard.
final class GroupCommit {
    /// How often a flush that found no room on the disk is tried again.
    private static final long ROOM_CHECK_MS = 1_000;

    private final Partition partition;
    private final PartitionLog log;
    private final Flushes flushes;
    private final Linger linger = new Linger();
    private final Alarm alarm;
    private long unflushedBytes;
    private boolean isPlanned;
    private boolean flushing;

    GroupCommit(Partition partition, Flushes flushes) {
        this.partition = partition;
        this.log = partition.log();
        this.flushes = flushes;
        this.alarm = new Alarm(partition.shard(), this::plan);
    }

    /// Whether a flush is under way: until it ends, the files must stay where they are.
    boolean isUnderWay() {
        return flushing;
    }

    /// @param rolled whether a segment was closed
    void appended(int bytes, boolean rolled) {
        if (waitsForDisk()) {
            unflushedBytes += bytes;
            linger.appended();
        }
        if (rolled || waitsForDisk()) {
            plan();
        }
    }

    /// The requests that are read in this turn of the event loop share the flush.
    private void plan() {
        if (isPlanned || flushing) {
            return;
        }
        if (linger.holds(partition.steadyMs())) {
            alarm.ringBy(linger.untilMs());
            return;
        }
        isPlanned = true;
        partition.shard().execute(this::begin);
    }

    private boolean waitsForDisk() {
        return log.config().flushMode() == LogConfig.FlushMode.GROUP_COMMIT;
    }

    private void begin() {
        isPlanned = false;
        if (!partition.isInUse()) {
            return;
        }
        try {
            (waitsForDisk() ? log.prepareFlush() : log.prepareFlushOfSealed()).ifPresent(this::flush);
        } catch (DirectoryFaultException e) {
            partition.fault(e);
        }
    }

    private void flush(FlushTask task) {
        flushing = true;
        linger.departed(unflushedBytes, partition.steadyMs());
        unflushedBytes = 0;
        flushes.run(partition.shard(), task).whenComplete((_, error) -> {
            flushing = false;
            if (partition.isLeader()) {
                linger.returned(partition.steadyMs());
            }
            if (error == null) {
                log.flushed(task);
                partition.durable();
                if (log.durableOffset() < log.nextOffset()) {
                    plan();
                }
            } else if (error instanceof DiskFullException full) {
                // Records are in their file, but their metadata is not: no producer is told that they are safe.
                log.notFlushed(task);
                partition.noRoomToFlush(full);
                partition.shard().schedule(ROOM_CHECK_MS, this::plan);
            } else {
                partition.fault(error);
            }
            partition.workEnded();
        });
    }
}
