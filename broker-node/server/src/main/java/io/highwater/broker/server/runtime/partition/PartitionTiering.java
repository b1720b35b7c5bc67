package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.log.LogTiering;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.producer.RemoteLogAuxState;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.server.runtime.shard.Background;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Connects a partition to its [RemoteTier], which is created only when the topic's settings require it, and modifies
/// the local log on the tier's behalf.
///
/// Thread-safety: none; owned by the partition's shard.
public final class PartitionTiering {
    private final Partition partition;
    private final PartitionLog log;
    private final Background background;
    private Function<Partition, RemoteTier> opener = MissingTier::new;
    private @Nullable RemoteTier remote;
    private boolean isWriting;
    private boolean mayBeBehind;
    private long nextRollMs = Long.MIN_VALUE;

    PartitionTiering(Partition partition, Background background) {
        this.partition = partition;
        this.log = partition.log();
        this.background = background;
    }

    void openWith(Function<Partition, RemoteTier> tiers) {
        opener = tiers;
    }

    public boolean isEnabled() {
        return log.config().tiering().enabled();
    }

    /// Sets whether the object store may have records beyond the end of this log.
    public void mayBeBehind(boolean isPossible) {
        mayBeBehind = isPossible && isEnabled();
    }

    /// Whether this leader serves nothing until it has checked the object store: after a single append, a restored
    /// log could no longer skip to the store's end. The [RemoteTier] ends the wait in seconds, even if the store is
    /// down.
    public boolean awaitsStore() {
        return mayBeBehind && partition.isLeader();
    }

    /// Whether some records are only in the object store.
    boolean hasColdRecords() {
        return log.logStartOffset() < log.localStartOffset();
    }

    /// Whether the record at `offset` is only in the object store.
    public boolean isCold(long offset) {
        return offset < log.localStartOffset() && offset >= log.logStartOffset();
    }

    public RemoteTier remote() {
        if (remote == null) {
            remote = opener.apply(partition);
        }
        return remote;
    }

    /// Calls [RemoteTier#changed] if the partition has or needs a remote tier.
    void changed() {
        if (remote != null || isEnabled() || log.config().tiering().deletesOnDisable()) {
            remote().changed();
        }
    }

    /// Deletes segments before the log start offset, rolls the active segment if expired, and flushes closed ones.
    ///
    /// @param rollIntervalMs the minimum time between early rolls, because old records are expired on arrival
    /// @throws DirectoryFaultException if the disk fails
    public void prepareSegments(long rollIntervalMs) {
        long nowMs = partition.shard().nowMs();
        partition.maintenance().deleteLater(log.deleteOldSegments(nowMs, partition.highWatermark()));
        try {
            if (partition.shard().monotonicMs() >= nextRollMs && log.tiering().rollIfExpired(nowMs)) {
                nextRollMs = partition.shard().monotonicMs() + rollIntervalMs;
            }
            log.tiering().preallocateAuxState();
        } catch (DiskFullException _) {
            // Uploading the other segments will free space.
        }
        if (log.recoveryPoint() < log.tiering().closedEnd()) {
            partition.flushClosed();
        }
    }

    /// Advances the log start offset, here and on the followers.
    public void moveStart(long offset) {
        partition.leading().ifPresent(leading -> leading.committed(offset));
        log.deleteRecords(offset);
        partition.startMoved();
        partition.listeners().checkpointDue();
    }

    /// Starts the local log at the auxiliary state's offset. Does nothing if the role or settings change meanwhile,
    /// or if the log ends before that offset and grows meanwhile.
    ///
    /// @param startOffset the offset from which the object store has all records up to the new local start
    public CompletionStage<Void> beginAt(RemoteLogAuxState auxState, long startOffset) {
        int leaderEpoch = partition.leaderEpoch();
        LogTiering tiering = log.tiering();
        long end = log.nextOffset();
        boolean skips = auxState.offset() > end;
        isWriting = true;
        return background
                .submit(partition.shard(), () -> {
                    tiering.save(auxState);
                    return auxState;
                })
                .thenAccept(saved -> {
                    if (isUnchanged(leaderEpoch) && (!skips || log.nextOffset() == end)) {
                        partition
                                .maintenance()
                                .deleteLater(tiering.beginAt(
                                        saved, startOffset, partition.shard().nowMs()));
                        partition.maintenance().countProducers();
                        partition.following().ifPresent(following -> following.committed(saved.offset()));
                        partition.leading().filter(_ -> skips).ifPresent(LeaderRole::skipped);
                    } else {
                        tiering.discard(saved);
                    }
                })
                .whenComplete((_, _) -> {
                    isWriting = false;
                    partition.workEnded();
                });
    }

    private boolean isUnchanged(int leaderEpoch) {
        return partition.isInUse() && partition.leaderEpoch() == leaderEpoch && isEnabled();
    }

    /// Whether [#beginAt] is writing a file of the log.
    public boolean isUnderWay() {
        return isWriting;
    }
}
