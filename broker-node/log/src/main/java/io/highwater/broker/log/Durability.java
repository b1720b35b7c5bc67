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
    /// Version of the epochs that the next flush must write. It is not always the newest: recovery reads the active
    /// segment and finds the epochs that began there. So the first record of a new leader waits for one force only,
    /// not for two.
    private long epochsVersionDue;

    private boolean namesChanged;
    /// Index files that were sealed and not handed to a flush yet.
    private List<Path> sealedIndexes = new ArrayList<>();

    Durability(Disk disk, Path directory, RecoveredLog log, boolean namesChanged) {
        this.disk = disk;
        this.directory = directory;
        this.segments = log.segments();
        this.epochs = log.epochs();
        this.recoveryPoint = log.recoveryPoint();
        this.epochsVersionOnDisk = log.epochsVersionOnDisk();
        // In a log with one segment, the next recovery finds all epochs again.
        this.epochsVersionDue = segments.count() > 1 ? epochs.version() : epochsVersionOnDisk;
        this.namesChanged = namesChanged;
        // Recovery has also built the indexes of the segment that ends exactly at the recovery point.
        for (var i = segments.floor(recoveryPoint - 1); i < segments.count() - 1; i++) {
            sealedIndexes.addAll(segments.get(i).indexPaths());
        }
    }

    // ---- what changes ----

    /// Files were created, renamed or deleted.
    void namesChanged() {
        namesChanged = true;
    }

    /// No more appends go to this segment.
    void sealed(LogSegment segment) {
        sealedIndexes.addAll(segment.indexPaths());
        epochsAreDue();
    }

    /// The next flush writes down the epochs as they are now.
    void epochsAreDue() {
        epochsVersionDue = epochs.version();
    }

    /// The log ends at `end` now. Tasks that were prepared before have no effect.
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

    /// Returns the offset up to which the index of aborted transactions is complete on the disk. If a full disk has
    /// kept entries back, recovery must find those transactions again after a crash.
    private long transactionsToForce(LogSegment segment, List<Path> files) {
        var index = segment.transactionIndex();
        index.writePending();
        if (index.takeUnforced()) {
            files.add(index.file());
            namesChanged = true;
        }
        return index.firstPending();
    }

    /// A flush has run to its end.
    void flushed(FlushTask task) {
        if (task.generation() == generation) {
            recoveryPoint = Math.max(recoveryPoint, task.nextOffset());
            epochsVersionOnDisk = Math.max(epochsVersionOnDisk, task.epochsVersion());
        }
    }

    /// The disk was full and the flush was not completed: the next one repeats all of it.
    void notFlushed(FlushTask task) {
        namesChanged |= task.directoryChanged();
        sealedIndexes.addAll(task.sealedFiles());
    }

    // ---- plain facts ----

    /// Everything before was forced to the disk.
    long recoveryPoint() {
        return recoveryPoint;
    }

    /// Rises with each truncation.
    long generation() {
        return generation;
    }

    /// Version of the epochs that their file holds.
    long epochsVersionOnDisk() {
        return epochsVersionOnDisk;
    }
}
