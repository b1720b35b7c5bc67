package io.highwater.broker.log.segment;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The `.log` file of a segment, which is a sequence of whole batches. It is opened on first use.
///
/// Thread-safety: none; owned by the log's shard. Other threads may use the [SegmentFile] and [FileRecords] it returns.
public final class BatchFile {
    private final Disk disk;
    private final Path path;
    private @Nullable SegmentFile open;
    private int size;
    private Damages damages;

    /// Creates a view of the first `size` bytes of the file at `path`.
    BatchFile(Disk disk, Path path, long size) {
        if (size > Integer.MAX_VALUE) {
            throw new CorruptBatchException(
                    path, Integer.MAX_VALUE, "a segment of %s bytes is larger than 2 GiB".formatted(size));
        }
        this.disk = disk;
        this.path = path;
        this.size = (int) size;
        this.damages = new Damages(path, List.of());
    }

    /// Creates the file, or truncates an existing one to the known size.
    void create() {
        if (open().file().size() > size) {
            truncateTo(size);
        }
    }

    /// Appends complete batches. A full disk leaves the file unchanged.
    void append(ByteBuf batches) {
        try {
            open().file().write(batches, size);
        } catch (DiskFullException e) {
            truncateTo(size);
            throw e;
        }
        size += batches.readableBytes();
    }

    public void truncateTo(int position) {
        open().file().truncate(position);
        size = position;
    }

    /// Fsyncs the file. Blocking.
    public void force() {
        open().file().force();
    }

    /// Returns a scanner from the batch at `position` to the end of the file.
    BatchScanner scan(int position, int windowSize) {
        return new BatchScanner(open().file(), position, size, windowSize);
    }

    /// Reads the complete batch at `position` into a buffer, which the caller must release.
    public ByteBuf readBatch(int position, int bytes) {
        var buffer = Unpooled.buffer(bytes, bytes);
        if (open().file().read(buffer, position, bytes) < bytes) {
            buffer.release();
            throw new CorruptBatchException(path, position, "the file ends within the batch");
        }
        return buffer;
    }

    /// Returns a reference-counted slice that starts at `position` and ends before any known corruption.
    ///
    /// @throws CorruptBatchException if the corruption starts at `position`
    public FileRecords slice(int position, int bytes) {
        return new FileRecords(open(), position, damages.goodBytes(position, bytes));
    }

    /// Throws if the search for `offset` found or skipped a batch that is known to be corrupt.
    void requireGood(long offset, int position, long baseOffset) {
        damages.requireGood(offset, position, baseOffset);
    }

    /// Whether a scrub has found corruption.
    public boolean isDamaged() {
        return !damages.ranges().isEmpty();
    }

    /// Stores the corrupt ranges from a scrub of the whole file. Has no effect if the file was replaced since.
    ///
    /// @return the ranges that were not known before
    public List<DamagedRange> markDamaged(SegmentFile scrubbed, List<DamagedRange> found) {
        if (open != scrubbed) {
            return List.of();
        }
        var fresh = found.stream()
                .filter(range -> !damages.ranges().contains(range))
                .toList();
        damages = new Damages(path, found);
        return fresh;
    }

    /// Returns the open file with its reference count incremented. The caller must release it.
    public SegmentFile retain() {
        var file = open();
        file.retain();
        return file;
    }

    private SegmentFile open() {
        if (open == null) {
            open = new SegmentFile(disk.open(path));
        }
        return open;
    }

    /// Releases the segment's reference to the file. The next use reopens it.
    void release() {
        if (open != null) {
            open.release();
            open = null;
        }
    }

    /// Returns the total size of the complete batches, in bytes.
    public int size() {
        return size;
    }

    /// Returns the path that the file had when the segment was opened.
    public Path path() {
        return path;
    }
}
