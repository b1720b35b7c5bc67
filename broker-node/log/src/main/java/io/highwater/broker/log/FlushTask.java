package io.highwater.broker.log;

import io.highwater.broker.log.epoch.LeaderEpochCheckpointFile;
import io.highwater.broker.log.journal.Tail;
import io.highwater.broker.log.segment.SegmentFile;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Makes a range of a log durable. Prepared on the log's thread, run once on any other thread, and then passed to
/// [PartitionLog#flushed] on the log's thread.
///
/// If [#run] throws, the log must not be used any more: see [PartitionLog#fail].
public final class FlushTask implements Runnable {
    private final Disk disk;
    private final Path directory;
    private final List<SegmentFile> files;
    private final List<Path> sealedFiles;
    private final byte[] epochCheckpoint;
    private final boolean directoryChanged;
    private final long nextOffset;
    private final long generation;
    private final long epochsVersion;

    FlushTask(
            Disk disk,
            Path directory,
            List<SegmentFile> files,
            List<Path> sealedFiles,
            byte[] epochCheckpoint,
            boolean directoryChanged,
            long nextOffset,
            long generation,
            long epochsVersion) {
        this.disk = disk;
        this.directory = directory;
        this.files = files;
        this.sealedFiles = sealedFiles;
        this.epochCheckpoint = epochCheckpoint;
        this.directoryChanged = directoryChanged;
        this.nextOffset = nextOffset;
        this.generation = generation;
        this.epochsVersion = epochsVersion;
    }

    /// Blocks until the files are durable. Records are fsynced before the leader epoch checkpoint, so that a crash
    /// in between cannot leave an epoch without its records.
    ///
    /// Throws [io.highwater.broker.log.store.DiskFullException] if there is no space for the checkpoint. Nothing is
    /// lost: after [PartitionLog#notFlushed], the next task repeats the work.
    @Override
    public void run() {
        try {
            force();
            if (epochCheckpoint.length > 0) {
                disk.replace(directory.resolve(LeaderEpochCheckpointFile.FILE_NAME), epochCheckpoint);
            } else if (directoryChanged) {
                disk.forceDirectory(directory);
            }
        } finally {
            release();
        }
    }

    /// Returns the appended bytes if the task has no other work. Committing them to the journal and calling
    /// [#release] can then replace [#run]. Call on the log's thread, before the log changes.
    public Optional<Tail> tail() {
        var isPlain = files.size() == 1 && sealedFiles.isEmpty() && epochCheckpoint.length == 0 && !directoryChanged;
        return isPlain ? Tail.of(files.getFirst().file()) : Optional.empty();
    }

    /// Releases the files of a task on which [#run] is not called.
    public void release() {
        files.forEach(SegmentFile::release);
    }

    private void force() {
        try {
            files.forEach(file -> file.file().force());
            sealedFiles.forEach(disk::force);
        } catch (DiskFullException e) {
            throw e.asFaultOfForce(directory);
        }
    }

    /// Returns the offset before which all records are durable once the task has run.
    public long nextOffset() {
        return nextOffset;
    }

    List<Path> sealedFiles() {
        return sealedFiles;
    }

    boolean directoryChanged() {
        return directoryChanged;
    }

    long generation() {
        return generation;
    }

    long epochsVersion() {
        return epochsVersion;
    }
}
