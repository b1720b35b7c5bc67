package io.highwater.broker.server.runtime.local;

import io.highwater.broker.log.AppendOrigin;
import io.highwater.broker.log.AppendResult;
import io.highwater.broker.log.FetchResult;
import io.highwater.broker.log.FlushTask;
import io.highwater.broker.log.LogTiering;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.producer.RemoteLogAuxState;
import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.record.RecordBatches;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.partition.FutureReplica;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.Removal;
import io.highwater.broker.server.runtime.replication.ReplicationThrottle;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.storage.FutureLogs;
import io.highwater.broker.server.runtime.storage.LogManager;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Moves one replica to another log directory of its node. The log is copied batch by batch, as by a follower, while
/// the partition stays in use. Once the copy has caught up and is flushed, the partition is briefly closed and reopened
/// on it. If the node stops, the copy is kept for the next start.
///
/// Thread-safety: none; owned by the partition's shard.
final class DirectoryMove implements FutureReplica {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryMove.class);
    private static final int READ_BYTES = 1 << 20;
    /// The retry interval while the disk is full.
    private static final long ROOM_CHECK_MS = 1_000;

    private static final long METADATA_CHECK_MS = 50;

    private final Partition partition;
    private final Path target;
    private final LogManager storage;
    private final Background background;
    private final MetadataCache metadata;
    private final ReplicationThrottle throttle;
    private final ReplicaAlterLogDirsManager.Reopening reopening;
    private FutureLogs.@Nullable Copy copy;
    private boolean isOnDisk;
    private boolean isCancelled;
    /// Whether a background task of this move is running.
    private boolean isWorking;
    private boolean hasEnded;

    /// @param throttle the throttle that all moves of the node share
    DirectoryMove(
            Partition partition,
            Path target,
            LogManager storage,
            Background background,
            MetadataCache metadata,
            ReplicationThrottle throttle,
            ReplicaAlterLogDirsManager.Reopening reopening) {
        this.partition = partition;
        this.target = target;
        this.storage = storage;
        this.background = background;
        this.metadata = metadata;
        this.throttle = throttle;
        this.reopening = reopening;
    }

    @Override
    public Path directory() {
        return target;
    }

    @Override
    public long sizeInBytes() {
        return copy == null ? 0 : copy.log().size();
    }

    @Override
    public long lag() {
        return partition.nextOffset()
                - (copy == null
                        ? partition.log().localStartOffset()
                        : copy.log().nextOffset());
    }

    @Override
    public void cancel() {
        isCancelled = true;
        endUnlessWorking();
    }

    @Override
    public void partitionStops() {
        endUnlessWorking();
    }

    private void endUnlessWorking() {
        if (!isWorking) {
            end();
        }
    }

    void begin() {
        LOG.atInfo()
                .addKeyValue("partition", partition.id())
                .addKeyValue("directory", target)
                .log("a replica moves to another directory");
        work(
                () -> storage.copies()
                        .open(
                                partition.id(),
                                partition.topicId(),
                                target,
                                partition.log().config(),
                                partition.shard().nowMs()),
                opened -> {
                    copy = opened;
                    dropUncommitted(opened.log());
                    next(opened);
                });
    }

    /// Truncates the copy to the high watermark: an earlier run may have copied records that were since truncated.
    private void dropUncommitted(PartitionLog log) {
        if (partition.isInUse()) {
            partition
                    .maintenance()
                    .deleteLater(log.truncateTo(
                            partition.highWatermark(), partition.shard().nowMs()));
        }
    }

    // --- while the partition is in use

    private void next(FutureLogs.Copy to) {
        attempt(() -> step(to));
    }

    private void step(FutureLogs.Copy to) {
        if (hasEnded) {
            return;
        }
        if (isCancelled || !partition.isInUse()) {
            end();
            return;
        }
        // A starting node opens its partitions before it publishes the metadata, which also has the throttle's rate.
        long waitMs = metadata.image().topic(partition.topicId()).isPresent()
                ? throttle.waitMs(partition.shard().monotonicMs())
                : METADATA_CHECK_MS;
        if (waitMs > 0) {
            partition.shard().schedule(waitMs, () -> next(to));
            return;
        }
        copyMore(to);
    }

    private void copyMore(FutureLogs.Copy to) {
        PartitionLog log = to.log();
        beginWhereItBegins(log);
        if (partition.tiering().isCold(log.nextOffset())) {
            skipTiered(to);
            return;
        }
        if (log.nextOffset() < partition.highWatermark()) {
            isOnDisk = false;
            // Copy only committed records, which no leader change truncates.
            Optional<FileRecords> records = read(log, partition.highWatermark());
            if (records.isPresent()) {
                work(() -> bytes(records.get()), bytes -> copied(to, bytes));
                return;
            }
        }
        if (isOnDisk) {
            takeOver(to);
        } else {
            force(to);
        }
    }

    private void skipTiered(FutureLogs.Copy to) {
        LogTiering own = partition.log().tiering();
        RemoteLogAuxState auxState =
                own.auxState(partition.log().localStartOffset()).inManifest(own.manifestRevision());
        long start = partition.logStartOffset();
        LogTiering tiering = to.log().tiering();
        isOnDisk = false;
        work(
                () -> {
                    tiering.save(auxState);
                    return auxState;
                },
                saved -> {
                    partition
                            .maintenance()
                            .deleteLater(tiering.beginAt(
                                    saved, start, partition.shard().nowMs()));
                    next(to);
                });
    }

    private void copied(FutureLogs.Copy to, ByteBuf bytes) {
        AppendResult result = append(to.log(), bytes);
        throttle.copied(bytes.readableBytes(), partition.shard().monotonicMs());
        if (result.error() == ErrorCode.NONE) {
            // Yield to other tasks on this shard.
            partition.shard().execute(() -> next(to));
        } else {
            partition.shard().schedule(ROOM_CHECK_MS, () -> next(to));
        }
    }

    /// Flushes the copy while the partition is in use, so that little remains to flush while it is closed.
    private void force(FutureLogs.Copy to) {
        isOnDisk = true;
        Optional<FlushTask> flush = to.log().prepareFlush();
        if (flush.isEmpty()) {
            next(to);
            return;
        }
        work(
                () -> {
                    flush.get().run();
                    return flush.get();
                },
                task -> {
                    to.log().flushed(task);
                    next(to);
                });
    }

    // --- while the partition is closed

    private void takeOver(FutureLogs.Copy to) {
        long highWatermark = partition.highWatermark();
        hasEnded = true;
        partition.moveEnded(this);
        reopening.reopen(partition, () -> {
            boolean isWhole = copyRest(to);
            PartitionLog own = partition.log();
            if (close(own, highWatermark) && isWhole) {
                adopt(to, highWatermark);
            } else {
                remove(storage.copies().drop(to));
            }
        });
    }

    /// Closes the current log. Returns false if the disk is full; the log is then reopened with crash recovery.
    private boolean close(PartitionLog own, long highWatermark) {
        try {
            own.close();
            storage.closed(partition.topicId(), own, highWatermark);
            return true;
        } catch (DiskFullException e) {
            storage.abandoned(partition.topicId(), own, highWatermark);
            stays(e);
            return false;
        }
    }

    /// Copies the remaining records, and returns whether the copy is complete.
    private boolean copyRest(FutureLogs.Copy to) {
        try {
            beginWhereItBegins(to.log());
            while (to.log().nextOffset() < partition.nextOffset()) {
                Optional<FileRecords> records = read(to.log(), partition.nextOffset());
                if (records.isEmpty() || append(to.log(), bytes(records.get())).error() != ErrorCode.NONE) {
                    return false;
                }
            }
            return true;
        } catch (DirectoryFaultException | CorruptBatchException e) {
            stays(e);
            return false;
        }
    }

    private void adopt(FutureLogs.Copy to, long highWatermark) {
        try {
            to.log().close();
            remove(storage.copies().adopt(partition.topicId(), to, highWatermark));
            LOG.atInfo()
                    .addKeyValue("partition", partition.id())
                    .addKeyValue("directory", target)
                    .log("a replica has moved to another directory");
        } catch (DirectoryFaultException e) {
            stays(e);
        }
    }

    private void remove(Runnable deletion) {
        background.run(new Removal(partition.id(), deletion));
    }

    // --- copying

    private void beginWhereItBegins(PartitionLog log) {
        log.reconfigure(partition.log().config());
        long start = partition.logStartOffset();
        if (log.nextOffset() < start) {
            partition
                    .maintenance()
                    .deleteLater(log.truncateFully(start, partition.shard().nowMs()));
        } else {
            log.deleteRecords(start);
        }
    }

    private Optional<FileRecords> read(PartitionLog log, long end) {
        int most = Math.min(READ_BYTES, log.config().segmentBytes());
        return partition.log().read(log.nextOffset(), most, true, end)
                        instanceof FetchResult.FetchData(FileRecords records)
                ? Optional.of(records)
                : Optional.empty();
    }

    private static ByteBuf bytes(FileRecords records) {
        try {
            ByteBuf bytes = Unpooled.buffer(records.sizeInBytes());
            records.readInto(bytes);
            return bytes;
        } finally {
            records.release();
        }
    }

    /// Appends the complete batches; the last batch of a read may be partial.
    private AppendResult append(PartitionLog log, ByteBuf bytes) {
        bytes.writerIndex(bytes.readerIndex() + RecordBatches.of(bytes).validBytes());
        return log.append(
                bytes,
                partition.leaderEpoch(),
                AppendOrigin.REPLICATION,
                partition.shard().nowMs());
    }

    // --- ending

    private void failed(Throwable cause) {
        if (partition.isInUse()) {
            stays(cause);
            isCancelled = true;
        }
        end();
    }

    private void stays(Throwable cause) {
        LOG.atError()
                .addKeyValue("partition", partition.id())
                .addKeyValue("directory", target)
                .setCause(cause)
                .log("a replica could not be moved and stays where it is");
    }

    private void end() {
        if (hasEnded) {
            return;
        }
        hasEnded = true;
        if (copy != null && isCancelled) {
            remove(storage.copies().drop(copy));
        } else if (copy != null) {
            copy.log().abandon();
        }
        partition.moveEnded(this);
        partition.workEnded();
    }

    /// Runs `task` in the background, and `then` on the shard. A disk failure in either ends the move.
    private <T> void work(Callable<T> task, Consumer<T> then) {
        isWorking = true;
        background.submit(partition.shard(), task).whenComplete((result, error) -> {
            isWorking = false;
            if (error != null) {
                failed(error);
                return;
            }
            attempt(() -> then.accept(result));
        });
    }

    private void attempt(Runnable step) {
        try {
            step.run();
        } catch (DirectoryFaultException | CorruptBatchException e) {
            failed(e);
        }
    }
}
