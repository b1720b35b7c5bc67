package io.highwater.broker.log.producer;

import io.highwater.broker.log.segment.SegmentNames;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// The producer snapshots in the directory of one log. Only the newest are kept, because only crash recovery and
/// truncation need one, and both affect the end of the log.
///
/// Thread-safety: none; owned by the log's shard.
public final class ProducerSnapshots {
    /// The number of snapshots to retain.
    public static final int KEPT = 3;

    private final Disk disk;
    private final Path directory;
    private final TreeSet<Long> offsets = new TreeSet<>();

    private ProducerSnapshots(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /// Finds the snapshots among the files in `directory`.
    ///
    /// @param names the names of all files in the directory
    public static ProducerSnapshots among(Collection<String> names, Disk disk, Path directory) {
        var snapshots = new ProducerSnapshots(disk, directory);
        for (var name : names) {
            SegmentNames.offset(name, ProducerSnapshot.SUFFIX).ifPresent(snapshots.offsets::add);
        }
        return snapshots;
    }

    /// Creates the set from the offsets of snapshots that are known to exist in `directory`.
    public static ProducerSnapshots at(Collection<Long> offsets, Disk disk, Path directory) {
        var snapshots = new ProducerSnapshots(disk, directory);
        snapshots.offsets.addAll(offsets);
        return snapshots;
    }

    /// Returns the offsets of the snapshots, in ascending order.
    public SortedSet<Long> offsets() {
        return Collections.unmodifiableSortedSet(offsets);
    }

    /// The producer state as of an offset.
    public record Restored(long offset, ProducerStateManager producers) {}

    /// Returns the newest readable snapshot at or before `offset`, or an empty state at offset 0 if there is none.
    /// Deletes the unreadable snapshots that it encounters.
    public Restored newestUpTo(long offset) {
        var candidate = offsets.floor(offset);
        while (candidate != null) {
            var producers = ProducerSnapshot.read(disk, file(candidate));
            if (producers.isPresent()) {
                return new Restored(candidate, producers.get());
            }
            disk.reportDamage(
                    file(candidate),
                    "the snapshot is corrupt or of another version; the producer state is rebuilt from the log");
            delete(candidate);
            candidate = offsets.floor(offset);
        }
        return new Restored(0, new ProducerStateManager());
    }

    /// Reads the auxiliary state of a log whose first local segment starts at `offset`.
    Optional<RemoteLogAuxState> auxState(long offset) {
        return RemoteLogAuxState.read(disk, directory, offset);
    }

    /// Writes a snapshot for a log that ends at `offset`, and deletes the oldest if there are too many. No fsync:
    /// the checksum reveals a torn file.
    ///
    /// @throws DiskFullException if the disk is full; no partial file remains
    public void take(ProducerStateManager producers, long offset) {
        try {
            disk.write(file(offset), ProducerSnapshot.encode(producers));
        } catch (DiskFullException e) {
            disk.delete(file(offset));
            throw e;
        }
        offsets.add(offset);
        while (offsets.size() > KEPT) {
            delete(offsets.getFirst());
        }
    }

    /// Returns the offset of the newest snapshot, or 0 if there is none.
    public long newestOffset() {
        return offsets.isEmpty() ? 0 : offsets.getLast();
    }

    public boolean contains(long offset) {
        return offsets.contains(offset);
    }

    public void deleteAfter(long offset) {
        while (!offsets.isEmpty() && offsets.getLast() > offset) {
            delete(offsets.getLast());
        }
    }

    private void delete(Long offset) {
        disk.delete(file(offset));
        offsets.remove(offset);
    }

    private Path file(long offset) {
        return SegmentNames.file(directory, offset, ProducerSnapshot.SUFFIX);
    }
}
