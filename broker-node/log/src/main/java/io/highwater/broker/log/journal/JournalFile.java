package io.highwater.broker.log.journal;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.log.store.LogFile;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One of the two files of a journal. It is repeatedly overwritten from the start, and each pass is called a *lap*.
/// Overwriting allocated blocks changes no file metadata, which makes the fsync cheap.
///
/// Thread-safety: none; guarded by its [Journal].
final class JournalFile implements AutoCloseable {
    private final Disk disk;
    private final Path directory;
    private final Path path;
    private final long lapBytes;
    private @Nullable LogFile open;
    private long position;
    private long allocated;

    /// @param lapBytes a multiple of [Disk#BLOCK_BYTES]
    JournalFile(Disk disk, Path directory, Path path, long lapBytes) {
        this.disk = disk;
        this.directory = directory;
        this.path = path;
        this.lapBytes = lapBytes;
    }

    static List<Path> paths(Path directory) {
        return List.of(directory.resolve(".highwater_journal.0"), directory.resolve(".highwater_journal.1"));
    }

    /// Whether the lap has reached its size. The last frame and revocations may extend beyond that size.
    boolean isFull() {
        return position >= lapBytes;
    }

    /// Writes a frame and blocks until it is durable. Returns false if the disk is full.
    boolean append(Frame frame, Frame.Stamp stamp) {
        var size = frame.size();
        // Grow the file in large steps, so that few frames of the first lap bear the allocation cost.
        var padded = position + size > allocated ? Math.clamp(lapBytes - position, size, Frame.MAX_BYTES) : size;
        try {
            file().write(frame.seal(stamp, padded), position);
        } catch (DiskFullException _) {
            // The frame may have been written without its full padding. It must not outlive a later revocation.
            if (open != null && open.size() > position) {
                cutAt(position);
            }
            return false;
        }
        force();
        allocated = Math.max(allocated, position + padded);
        position += size;
        return true;
    }

    /// Erases the lap, so that its frames are not replayed.
    void erase(Supplier<Frame> frame) {
        if (position == 0) {
            return;
        }
        try {
            file().write(frame.get().blank(), 0);
            force();
        } catch (DiskFullException _) {
            // A copy-on-write file system needs free space even to overwrite a block.
            cutAt(0);
        }
        position = 0;
    }

    private void cutAt(long size) {
        file().truncate(size);
        allocated = size;
        force();
    }

    private void force() {
        try {
            file().force();
        } catch (DiskFullException e) {
            throw e.asFaultOfForce(path);
        }
    }

    private LogFile file() {
        if (open == null) {
            disk.write(path, new byte[0]);
            disk.forceDirectory(directory);
            open = disk.openDirect(path);
        }
        return open;
    }

    /// Deletes the file, which must have been erased.
    void delete() {
        close();
        disk.delete(path);
        allocated = 0;
    }

    @Override
    public void close() {
        if (open != null) {
            open.close();
            open = null;
        }
    }
}
