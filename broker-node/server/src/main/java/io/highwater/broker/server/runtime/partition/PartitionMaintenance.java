package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.log.DeletionTask;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.ScrubTask;
import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.segment.DamagedRange;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Expires one partition's producers, deletes its old records, and scrubs its segments.
///
/// Thread-safety: none; owned by the partition's shard.
public final class PartitionMaintenance {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionMaintenance.class);

    private final Partition partition;
    private final PartitionLog log;
    private final Shard shard;
    private final Background background;

    /// The deletions that wait for `file.delete.delay.ms`.
    private final Set<Removal> delayed = new LinkedHashSet<>();

    private IntConsumer onProducers = _ -> {};
    private int producers;

    PartitionMaintenance(Partition partition, Background background) {
        this.partition = partition;
        this.log = partition.log();
        this.shard = partition.shard();
        this.background = background;
    }

    // --- producers

    /// Returns the number of tracked producers at the last count.
    int producers() {
        return producers;
    }

    /// Sets the listener for changes in the number of tracked producers. Its first call reports the current total.
    void onProducers(IntConsumer listener) {
        onProducers = listener;
        producers = 0;
        countProducers();
    }

    void countProducers() {
        int now = log.producers().count();
        if (now != producers) {
            int change = now - producers;
            producers = now;
            onProducers.accept(change);
        }
    }

    /// Returns the time of each producer's last activity.
    LongStream producerActivity() {
        return log.producers().activity();
    }

    /// Expires the producers that have been idle for `silentMs`, and returns their number.
    public int forgetProducers(long nowMs, long silentMs) {
        int forgotten = log.expireProducers(nowMs, silentMs);
        countProducers();
        return forgotten;
    }

    // --- deletion

    /// Advances the log start offset to `offset`, or to the high watermark for -1. Returns `POLICY_VIOLATION` for a
    /// log that is only compacted.
    public ErrorCode deleteRecords(long offset) {
        if (!log.config().deletes()) {
            return ErrorCode.POLICY_VIOLATION;
        }
        long before = offset == -1 ? partition.highWatermark() : offset;
        if (before > partition.highWatermark()) {
            return ErrorCode.OFFSET_OUT_OF_RANGE;
        }
        ErrorCode error = log.deleteRecords(before);
        partition.startMoved();
        return error;
    }

    /// Applies retention, and expires idle producers.
    public void cleanUp(long producerExpirationMs) {
        if (!partition.isInUse()) {
            return;
        }
        forgetProducers(shard.nowMs(), producerExpirationMs);
        dropOldSegments();
    }

    /// Applies retention now, and deletes files without the usual delay.
    public void freeSpace() {
        if (partition.isInUse()) {
            dropOldSegments();
        }
        delayed.forEach(background::run);
        delayed.clear();
    }

    private void dropOldSegments() {
        try {
            log.rollIfDeleted(shard.nowMs());
            DeletionTask deletion = log.deleteOldSegments(shard.nowMs(), partition.highWatermark());
            if (!deletion.isEmpty()) {
                LOG.atInfo()
                        .addKeyValue("partition", partition.id())
                        .addKeyValue("offset", log.logStartOffset())
                        .log("dropped old segments");
                deleteLater(deletion);
                partition.fetches().wakeParked();
            }
        } catch (DiskFullException e) {
            LOG.atDebug()
                    .addKeyValue("partition", partition.id())
                    .setCause(e)
                    .log("no room to drop old segments; tried again");
        } catch (DirectoryFaultException | CorruptBatchException e) {
            partition.reader().unreadable(e);
        }
    }

    /// Deletes files that were removed from the log after a delay, because a client may still be reading them.
    public void deleteLater(DeletionTask deletion) {
        partition.space().recount();
        if (!deletion.isEmpty()) {
            var removal = new Removal(partition.id(), deletion);
            delayed.add(removal);
            shard.schedule(deletion.delayMs(), () -> {
                if (delayed.remove(removal)) {
                    background.run(removal);
                }
            });
        }
    }

    // --- scrubbing

    /// Prepares the scrub of the next closed segment from `fromOffset`, or else of the active segment.
    public Optional<ScrubTask> prepareScrub(long fromOffset) {
        return !partition.isInUse()
                ? Optional.empty()
                : log.scrubber().prepare(fromOffset).or(() -> log.scrubber().prepareActive(fromOffset));
    }

    public List<DamagedRange> scrubbed(ScrubTask task) {
        try {
            return !partition.isInUse() ? List.of() : log.scrubber().scrubbed(task);
        } catch (DirectoryFaultException | CorruptBatchException e) {
            partition.reader().unreadable(e);
            return List.of();
        }
    }
}
