package io.highwater.broker.log;

import io.highwater.broker.log.epoch.LeaderEpochCache;
import io.highwater.broker.log.epoch.LeaderEpochCheckpointFile;
import io.highwater.broker.log.recovery.RecoveredLog;
import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.segment.LogSegments;
import io.highwater.broker.log.segment.SegmentFile;
import io.highwater.broker.log.store.Disk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Tracks a log's recovery point, and the files that need an fsync to advance it.
///
/// The log reports its changes here, and returns a [FlushTask] that the caller runs on another thread. One flush runs
/// at a time: the next is prepared when the current one has ended, and covers everything appended in the meantime.
///
/// Thread-safety: none; owned by the log's shard.
final class Durability {
    private final Disk disk;
    private final Path directory;
    private final LogSegments segments;
    private final LeaderEpochCache epochs;
    private long recoveryPoint;
    private long generation;
    private long epochsVersionOnDisk;
    /// The version of the leader epoch cache that the next flush must write. It can lag, because recovery finds the
    /// epochs that began in the active segment. A new leader's first record thus waits for one fsync instead of
    /// two.
    private long epochsVersionDue;

    private boolean namesChanged;
    /// The index files of sealed segments that are not yet part of a flush task.
    private List<Path> sealedIndexes = new ArrayList<>();

    Durability(Disk disk, Path directory, RecoveredLog log, boolean namesChanged) {
        this.disk = disk;
        this.directory = directory;
        this.segments = log.segments();
        this.epochs = log.epochs();
        this.recoveryPoint = log.recoveryPoint();
        this.epochsVersionOnDisk = log.epochsVersionOnDisk();
        // In a log with one segment, recovery rebuilds all leader epochs from the batches.
        this.epochsVersionDue = segments.count() > 1 ? epochs.version() : epochsVersionOnDisk;
        this.namesChanged = namesChanged;
        // Recovery has also built the indexes of the segment that ends exactly at the recovery point.
        for (var i = segments.floor(recoveryPoint - 1); i < segments.count() - 1; i++) {
            sealedIndexes.addAll(segments.get(i).indexPaths());
        }
    }

    // ---- changes to the log ----

    /// Records that files were created, renamed or deleted, so the directory needs an fsync.
    void namesChanged() {
        namesChanged = true;
    }

    /// Adds a sealed segment's indexes and the leader epochs to the next flush.
    void sealed(LogSegment segment) {
        sealedIndexes.addAll(segment.indexPaths());
        epochsAreDue();
    }

    /// Requires the next flush to write the leader epoch checkpoint, if the epochs have changed.
    void epochsAreDue() {
        epochsVersionDue = epochs.version();
    }

    /// Records a truncation to `end`. Flush tasks prepared earlier will not advance the recovery point.
    void truncated(long end) {
        generation++;
        recoveryPoint = Math.min(recoveryPoint, end);
        epochsAreDue();
    }

    // ---- flushes ----

    /// Returns the task that makes all records before `toOffset` durable, or empty if nothing needs flushing.
    ///
    /// @param segmentEnd the number of segments to consider, counted from the oldest
    Optional<FlushTask> prepare(long toOffset, int segmentEnd) {
        var epochsChanged = epochsVersionOnDisk < epochsVersionDue;
        if (toOffset <= recoveryPoint && !epochsChanged && !namesChanged) {
            return Optional.empty();
        }
        var files = new ArrayList<SegmentFile>(1);
        var sealed = sealedIndexes;
        sealedIndexes = new ArrayList<>(0);
        var durableEnd = toOffset;
        for (var i = segments.floor(recoveryPoint); i < segmentEnd; i++) {
            files.add(segments.get(i).batches().retain());
            durableEnd = Math.min(durableEnd, transactionsToForce(segments.get(i), sealed));
        }
        var task = new FlushTask(
                disk,
                directory,
                files,
                sealed,
                epochsChanged ? LeaderEpochCheckpointFile.encode(epochs) : new byte[0],
                namesChanged,
                durableEnd,
                generation,
                epochsChanged ? epochs.version() : epochsVersionOnDisk);
        namesChanged = false;
        return Optional.of(task);
    }

    /// Adds the segment's transaction index to `files` if it needs an fsync. Returns the offset up to which that
    /// index is written: if a full disk has delayed entries, recovery must rebuild them after a crash.
    private long transactionsToForce(LogSegment segment, List<Path> files) {
        var index = segment.transactionIndex();
        index.writePending();
        if (index.takeUnforced()) {
            files.add(index.file());
            namesChanged = true;
        }
        return index.firstPending();
    }

    /// Advances the recovery point after a flush, unless the log was truncated in the meantime.
    void flushed(FlushTask task) {
        if (task.generation() == generation) {
            recoveryPoint = Math.max(recoveryPoint, task.nextOffset());
            epochsVersionOnDisk = Math.max(epochsVersionOnDisk, task.epochsVersion());
        }
    }

    /// Records that a flush failed on a full disk. The next flush repeats all of its work.
    void notFlushed(FlushTask task) {
        namesChanged |= task.directoryChanged();
        sealedIndexes.addAll(task.sealedFiles());
    }

    // ---- accessors ----

    /// Returns the offset before which all records are fsynced.
    long recoveryPoint() {
        return recoveryPoint;
    }

    /// Returns a counter that increases with each truncation.
    long generation() {
        return generation;
    }

    /// Returns the version of the leader epoch cache that the checkpoint file contains.
    long epochsVersionOnDisk() {
        return epochsVersionOnDisk;
    }
}
