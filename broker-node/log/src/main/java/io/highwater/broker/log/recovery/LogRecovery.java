package io.highwater.broker.log.recovery;

import io.highwater.broker.log.epoch.LeaderEpochCache;
import io.highwater.broker.log.epoch.LeaderEpochCheckpointFile;
import io.highwater.broker.log.producer.RemoteLogAuxState;
import io.highwater.broker.log.segment.BatchScanner;
import io.highwater.broker.log.segment.BatchScanner.Damage;
import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.segment.LogSegments;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.protocol.record.RecordBatch;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Opens the log in a directory, and recovers it if necessary.
///
/// After a clean shutdown it reads only the end of the active segment. After a crash it reads every segment that
/// extends beyond the recovery point, and verifies the checksums of all possibly unflushed data. It truncates the log
/// at the first byte that is not part of a whole batch. The result is a prefix that contains all flushed records.
///
/// Blocking; runs on any thread. One instance opens one log.
public final class LogRecovery {
    private final Disk disk;
    private final Path directory;
    private final RecoverySettings settings;
    private final RecoveryListener listener;
    private final LogFolder.Content folder;
    private final LogSegments segments = new LogSegments();
    private final LeaderEpochCache epochs;
    private final long epochsVersionOnDisk;
    private long nextOffset;
    private int lastEpoch = RecordBatch.NO_LEADER_EPOCH;

    /// The last batch, whose leader epoch is accepted only after the next batch has been read.
    private @Nullable Unconfirmed unconfirmed;
    /// Whether a transaction ended beyond the recovery point.
    private boolean markersFound;

    private record Unconfirmed(long offset, int epochBefore) {}

    /// Prepares the recovery of the log in `directory`, which must exist.
    public LogRecovery(Disk disk, Path directory, RecoverySettings settings, RecoveryListener listener) {
        this.disk = disk;
        this.directory = directory;
        this.settings = settings;
        this.listener = listener;
        this.folder = new LogFolder(disk, directory, settings.maxIndexBytes(), listener).content();
        this.epochs = folder.hasEpochs() ? LeaderEpochCheckpointFile.read(disk, directory) : new LeaderEpochCache();
        this.epochsVersionOnDisk = epochs.version();
    }

    /// Recovers a log that is not tiered.
    public RecoveredLog recover() {
        return recover(false);
    }

    /// @param isTiered whether the log may start before its first segment
    public RecoveredLog recover(boolean isTiered) {
        folder.segments().stream()
                .findFirst()
                .flatMap(first -> RemoteLogAuxState.read(disk, directory, first.baseOffset()))
                .ifPresent(auxState -> auxState.restore(epochs));
        loadSegments(folder.segments());
        confirmLast(Integer.MAX_VALUE);
        var logStartOffset = settings.logStartOffset();
        if (Math.max(nextOffset, logStartOffset) < settings.recoveryPoint()) {
            listener.on(new RecoveryEvent.EndsEarly(directory, nextOffset, settings.recoveryPoint()));
        }
        if (segments.isEmpty()) {
            startAt(Math.max(0, logStartOffset));
        } else if (logStartOffset > nextOffset) {
            startAnew(logStartOffset);
        }
        var localStartOffset = Math.max(logStartOffset, segments.first().baseOffset());
        logStartOffset = isTiered ? Math.max(0, logStartOffset) : localStartOffset;
        // A disk that was too full for the auxiliary state may also have been too full for the epoch checkpoint.
        if (logStartOffset < localStartOffset && !RemoteLogAuxState.wasSaved(disk, directory, localStartOffset)) {
            epochs.truncateFromStart(localStartOffset);
        }
        epochs.truncateFromEnd(nextOffset);
        epochs.truncateFromStart(logStartOffset);
        var producers = new ProducerRecovery(directory, folder.snapshots(), settings, listener)
                .recover(segments, localStartOffset, nextOffset, markersFound);
        var recoveryPoint = settings.cleanShutdown() ? nextOffset : Math.min(settings.recoveryPoint(), nextOffset);
        return new RecoveredLog(
                segments,
                logStartOffset,
                nextOffset,
                recoveryPoint,
                producers,
                folder.snapshots(),
                epochs,
                epochsVersionOnDisk);
    }

    private void loadSegments(List<LogSegment> found) {
        for (var i = 0; i < found.size(); i++) {
            var segment = found.get(i);
            var isLast = i == found.size() - 1;
            var end = isLast ? Long.MAX_VALUE : found.get(i + 1).baseOffset();
            segments.add(segment);
            var endsHere = load(segment, isLast, end);
            if (!isLast && !endsHere) {
                segment.seal();
            }
            if (endsHere) {
                found.subList(i + 1, found.size()).forEach(this::drop);
                // Deleted segments must not reappear after another crash, when the log may have reached their offsets
                // again.
                disk.forceDirectory(directory);
                return;
            }
        }
    }

    /// Loads a segment, and returns whether the log ends in it: it was truncated, or records are missing before the
    /// next segment. Compaction also leaves such gaps, but only in the flushed part.
    private boolean load(LogSegment segment, boolean isLast, long end) {
        var before = segment.size();
        if (settings.cleanShutdown()) {
            if (!isLast || resumes(segment)) {
                return false;
            }
            var isCut = check(segment, before);
            if (!isCut) {
                // The batches are whole, so the last index entry pointed into the middle of one.
                segment.repairIndexes();
            }
            return isCut;
        }
        // A segment that ends exactly at the recovery point is scanned too: it may have been sealed after the flush,
        // without an fsync of its indexes. Its records are all flushed, so a gap at its end is from compaction.
        return end >= settings.recoveryPoint()
                && (check(segment, before) || (!isLast && nextOffset < end && end > settings.recoveryPoint()));
    }

    /// Resumes the active segment after a clean shutdown. Returns false if its end or its indexes are inconsistent.
    private boolean resumes(LogSegment segment) {
        nextOffset = segment.baseOffset();
        try {
            return segment.resume((batch, _) -> nextOffset = batch.nextOffset()).isEmpty();
        } catch (CorruptBatchException _) {
            // The indexes were wrong, and corruption prevented their rebuild. The full check locates it.
            return false;
        }
    }

    /// Scans the whole segment and rebuilds its indexes. Returns whether it was truncated.
    private boolean check(LogSegment segment, int before) {
        nextOffset = segment.baseOffset();
        var damage = segment.rebuild(settings.indexIntervalBytes(), this::faultOf);
        listener.on(new RecoveryEvent.SegmentChecked(segment.batches().path(), before));
        damage.ifPresent(found -> cut(segment, found, before));
        return damage.isPresent();
    }

    /// Returns why the batch is invalid, or an empty string. The CRC covers neither offset nor epoch, so both are
    /// compared with the preceding batch. Only compacted topics have offset gaps. A lower epoch indicates an older
    /// leader's batch whose truncation was undone by a crash.
    private String faultOf(BatchScanner walk) {
        if (walk.batch().lastOffset() >= settings.recoveryPoint()) {
            if (!walk.isValidCrc()) {
                return "checksum of the batch at offset %s is wrong".formatted(nextOffset);
            }
            var batch = walk.batch();
            if (settings.gapless() && batch.baseOffset() != nextOffset) {
                return "offset %s, expected %s".formatted(batch.baseOffset(), nextOffset);
            }
            if (batch.partitionLeaderEpoch() < lastEpoch) {
                return "epoch %s behind epoch %s".formatted(batch.partitionLeaderEpoch(), lastEpoch);
            }
        }
        take(walk.batch());
        return "";
    }

    private void take(RecordBatch batch) {
        nextOffset = batch.nextOffset();
        markersFound |= batch.isControl() && batch.hasProducerId() && batch.lastOffset() >= settings.recoveryPoint();
        confirmLast(batch.partitionLeaderEpoch());
        unconfirmed = new Unconfirmed(batch.baseOffset(), lastEpoch);
        lastEpoch = batch.partitionLeaderEpoch();
    }

    /// Adds the last batch's epoch to the cache unless it is corrupt. A corrupt epoch would evict correct entries,
    /// and a high one would be used for all later appends.
    private void confirmLast(int epochAfter) {
        if (!(unconfirmed instanceof Unconfirmed(long offset, int epochBefore))) {
            return;
        }
        if (offset < settings.recoveryPoint() && epochs.isDamaged(offset, epochBefore, lastEpoch, epochAfter)) {
            disk.reportDamage(
                    segments.get(segments.floor(offset)).batches().path(),
                    "the leader epoch %s of the batch at offset %s does not fit those of its neighbours"
                            .formatted(lastEpoch, offset));
            lastEpoch = epochBefore;
        } else {
            epochs.confirm(lastEpoch, offset);
        }
    }

    private void cut(LogSegment segment, Damage damage, int before) {
        segment.batches().truncateTo(damage.position());
        segment.batches().force();
        listener.on(new RecoveryEvent.TailCut(
                segment.batches().path(), damage.position(), (long) before - damage.position(), damage.reason()));
    }

    private void drop(LogSegment segment) {
        listener.on(new RecoveryEvent.SegmentDropped(segment.batches().path(), segment.size()));
        segment.retire().forEach(disk::delete);
    }

    private void startAnew(long logStartOffset) {
        listener.on(new RecoveryEvent.StartedAnew(directory, logStartOffset));
        while (!segments.isEmpty()) {
            segments.removeLast().retire().forEach(disk::delete);
        }
        epochs.clear();
        startAt(logStartOffset);
    }

    private void startAt(long offset) {
        segments.add(LogSegment.create(disk, directory, offset, settings.maxIndexBytes(), settings.nowMs()));
        nextOffset = offset;
    }
}
