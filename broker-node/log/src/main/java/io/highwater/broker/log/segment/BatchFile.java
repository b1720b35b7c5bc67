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

    /// The first `size` bytes of the file at `path`.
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

    /// Creates the file. If it exists, anything behind the counted bytes is cut off.
    void create() {
        if (open().file().size() > size) {
            truncateTo(size);
        }
    }

    /// Writes whole batches at the end. If the disk is full, the file stays as it was.
    void append(ByteBuf batches) {
        try {
            open().file().write(batches, size);
        } catch (DiskFullException e) {
            truncateTo(size);
            throw e;
        }
        size += batches.readableBytes();
    }

    /// Cuts off everything from `position` on.
    public void truncateTo(int position) {
        open().file().truncate(position);
        size = position;
    }

    /// Makes the content durable. Blocking.
    public void force() {
        open().file().force();
    }

    /// A walk from the batch at `position` to the end.
    BatchScanner scan(int position, int windowSize) {
        return new BatchScanner(open().file(), position, size, windowSize);
    }

    /// The whole batch at `position`, in a buffer that the caller releases.
    public ByteBuf readBatch(int position, int bytes) {
        var buffer = Unpooled.buffer(bytes, bytes);
        if (open().file().read(buffer, position, bytes) < bytes) {
            buffer.release();
            throw new CorruptBatchException(path, position, "the file ends within the batch");
        }
        return buffer;
    }

    /// The bytes from `position` on as a counted slice, which ends before known damage.
    ///
    /// @throws CorruptBatchException when the damage begins at `position`
    public FileRecords slice(int position, int bytes) {
        return new FileRecords(open(), position, damages.goodBytes(position, bytes));
    }

    /// Throws if the batch at `position`, found by a search for `offset`, is known to be damaged, or if a damaged batch
    /// was passed over.
    void requireGood(long offset, int position, long baseOffset) {
        damages.requireGood(offset, position, baseOffset);
    }

    /// Whether a scrub has found damage.
    public boolean isDamaged() {
        return !damages.ranges().isEmpty();
    }

    /// Remembers all damage that a scrub of the whole file found. Has no effect if the file was replaced since.
    ///
    /// @return the damage that was not known before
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

    /// The open file with one more share of its count, which the caller gives back.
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

    /// Gives back the segment's share. The next use opens the file again.
    void release() {
        if (open != null) {
            open.release();
            open = null;
        }
    }

    /// Bytes of whole batches.
    public int size() {
        return size;
    }

    /// Returns the path that the file had when the segment was opened.
    public Path path() {
        return path;
    }
}
