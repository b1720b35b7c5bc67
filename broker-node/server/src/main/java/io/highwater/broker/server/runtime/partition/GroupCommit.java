package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.log.FlushTask;
import io.highwater.broker.log.LogConfig;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.DiskFullException;

/// Flushes a log in the background, one flush at a time. Appends that arrive during a flush share the next, and
/// [Flushes] lets partitions share an fsync. In page-cache mode, only closed segments are flushed, and producers do not
/// wait for that.
///
/// Thread-safety: none; owned by the partition's shard.
final class GroupCommit implements FlushGroup.Member {
    /// The retry interval for a flush on a full disk.
    private static final long ROOM_CHECK_MS = 1_000;

    private final Partition partition;
    private final PartitionLog log;
    private final Flushes flushes;
    private final FlushGroup group;
    private int unflushedAppends;
    private long unflushedBytes;
    private boolean isPlanned;
    private boolean flushing;

    GroupCommit(Partition partition, Flushes flushes) {
        this.partition = partition;
        this.log = partition.log();
        this.flushes = flushes;
        this.group = flushes.groupOf(partition.shard());
    }

    /// Whether a flush is in progress, during which the files must not be moved or deleted.
    boolean isUnderWay() {
        return flushing;
    }

    /// @param rolled whether the append rolled a segment
    void appended(int bytes, boolean rolled) {
        if (holdsProducers()) {
            unflushedAppends += Linger.counts(bytes) ? 1 : 0;
            unflushedBytes += bytes;
            group.appended(bytes);
        }
        if (rolled || waitsForDisk()) {
            plan();
        }
    }

    /// Schedules a flush of any unflushed records. Even a newly opened log may have some, if its disk was full.
    void catchUp() {
        if (log.durableOffset() < log.nextOffset()) {
            plan();
        }
    }

    void plan() {
        if (isPlanned || flushing) {
            return;
        }
        isPlanned = true;
        if (holdsProducers() || unflushedAppends > 0) {
            group.add(this);
        } else {
            partition.shard().execute(() -> begin(() -> {}));
        }
    }

    /// Whether producers wait for the flush. A follower never lingers: it fetches nothing until its flush ends.
    private boolean holdsProducers() {
        return waitsForDisk() && partition.isLeader();
    }

    private boolean waitsForDisk() {
        return log.config().flushMode() == LogConfig.FlushMode.GROUP_COMMIT;
    }

    @Override
    public int unflushedAppends() {
        return unflushedAppends;
    }

    @Override
    public long unflushedBytes() {
        return unflushedBytes;
    }

    @Override
    public void begin(Runnable onEnd) {
        isPlanned = false;
        unflushedAppends = 0;
        unflushedBytes = 0;
        if (!partition.isInUse()) {
            return;
        }
        try {
            (waitsForDisk() ? log.prepareFlush() : log.prepareFlushOfSealed()).ifPresent(task -> flush(task, onEnd));
        } catch (DirectoryFaultException e) {
            partition.fault(e);
        }
    }

    private void flush(FlushTask task, Runnable onEnd) {
        flushing = true;
        flushes.run(partition.shard(), task).whenComplete((_, error) -> {
            flushing = false;
            onEnd.run();
            if (error == null) {
                log.flushed(task);
                partition.durable();
                catchUp();
            } else if (error instanceof DiskFullException full) {
                // The records are written but their metadata is not, so they must not be acknowledged.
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
