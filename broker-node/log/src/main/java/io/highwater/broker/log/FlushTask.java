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

    /// Blocks until everything is on the disk. The records are forced before the epochs: a crash between them must
    /// not leave an epoch whose records are missing.
    ///
    /// Throws [io.highwater.broker.log.store.DiskFullException] when there is no room for the epochs: nothing is
    /// lost, and [PartitionLog#notFlushed] makes another task do it again.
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

    /// Present when the task has nothing to do but make a few appends durable. A commit of the tail to its journal
    /// and [#release] may then take the place of [#run]. To be asked on the owner's thread, before the log changes.
    public Optional<Tail> tail() {
        var isPlain = files.size() == 1 && sealedFiles.isEmpty() && epochCheckpoint.length == 0 && !directoryChanged;
        return isPlain ? Tail.of(files.getFirst().file()) : Optional.empty();
    }

    /// Lets go of the files of a task that does not [#run].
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

    /// Everything before this offset is durable afterwards.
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
