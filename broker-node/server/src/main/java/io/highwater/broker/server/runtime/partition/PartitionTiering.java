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

    /// Says whether the store may have records beyond the end of this log.
    public void mayBeBehind(boolean isPossible) {
        mayBeBehind = isPossible && isEnabled();
    }

    /// Whether it leads, but serves nothing yet: after a single write, a restored log could not go on behind the
    /// store's records any more. The [RemoteTier] ends this within seconds, also when the store is down.
    public boolean awaitsStore() {
        return mayBeBehind && partition.isLeader();
    }

    /// Whether some records are only in the store.
    boolean hasColdRecords() {
        return log.logStartOffset() < log.localStartOffset();
    }

    /// Whether the record at `offset` is only in the store.
    public boolean isCold(long offset) {
        return offset < log.localStartOffset() && offset >= log.logStartOffset();
    }

    public RemoteTier remote() {
        if (remote == null) {
            remote = opener.apply(partition);
        }
        return remote;
    }

    /// See [RemoteTier#changed].
    void changed() {
        if (remote != null || isEnabled() || log.config().tiering().deletesOnDisable()) {
            remote().changed();
        }
    }

    /// Drops the segments before the start, closes the active one if it has expired, and flushes the closed ones.
    ///
    /// @param rollIntervalMs between two segments that are closed early: old records have expired on arrival
    /// @throws DirectoryFaultException when the disk fails
    public void prepareSegments(long rollIntervalMs) {
        long nowMs = partition.shard().nowMs();
        partition.maintenance().deleteLater(log.deleteOldSegments(nowMs, partition.highWatermark()));
        try {
            if (partition.shard().monotonicMs() >= nextRollMs && log.tiering().rollIfExpired(nowMs)) {
                nextRollMs = partition.shard().monotonicMs() + rollIntervalMs;
            }
            log.tiering().preallocateAuxState();
        } catch (DiskFullException _) {
            // Uploading the other segments makes room.
        }
        if (log.recoveryPoint() < log.tiering().closedEnd()) {
            partition.flushClosed();
        }
    }

    /// Takes the records before `offset` from readers, here and on the followers.
    public void moveStart(long offset) {
        partition.leading().ifPresent(leading -> leading.committed(offset));
        log.deleteRecords(offset);
        partition.startMoved();
        partition.listeners().checkpointDue();
    }

    /// Lets the local log begin at the offset of the auxiliary state, unless role or settings change meanwhile. A log
    /// that does not reach so far must not grow either.
    ///
    /// @param startOffset from where the store has all records before it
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

    /// Whether a file of the log is being written.
    public boolean isUnderWay() {
        return isWriting;
    }
}
