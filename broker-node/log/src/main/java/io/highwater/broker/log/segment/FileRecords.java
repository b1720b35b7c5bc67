package io.highwater.broker.log.segment;

import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.protocol.wire.Records;
import io.netty.buffer.ByteBuf;
import java.io.InputStream;
import java.nio.channels.FileChannel;

/// A slice of a segment file that holds record batches, for zero-copy transfer.
///
/// The slice retains the file, so the receiver must call [#release]. It may be handed to another thread. The last batch
/// may be incomplete, as Kafka's protocol allows.
public final class FileRecords implements Records {
    private final SegmentFile file;
    private final long position;
    private final int size;
    private final boolean hasMore;

    FileRecords(SegmentFile file, long position, int size) {
        this(file, position, size, false);
        file.retain();
    }

    private FileRecords(SegmentFile file, long position, int size, boolean hasMore) {
        this.file = file;
        this.position = position;
        this.size = size;
        this.hasMore = hasMore;
    }

    /// Wraps the first `size` bytes of a file that is not a segment. Releasing the last reference closes the file.
    public static FileRecords owning(LogFile file, int size) {
        var counted = new SegmentFile(file);
        var records = new FileRecords(counted, 0, size);
        counted.release();
        return records;
    }

    @Override
    public int sizeInBytes() {
        return size;
    }

    /// Whether more records were available than the read returned, because of its size limit or the segment's end.
    public boolean hasMore() {
        return hasMore;
    }

    /// Returns a copy with [#hasMore] set, which takes over this instance's reference to the file.
    public FileRecords withMore() {
        return new FileRecords(file, position, size, true);
    }

    /// Returns the position of the first byte in the file.
    public long position() {
        return position;
    }

    /// Returns the channel for a zero-copy transfer.
    ///
    /// @throws UnsupportedOperationException on a simulated disk; use [#readInto] there
    public FileChannel channel() {
        return file.file().channel();
    }

    /// Copies the bytes, for transports without zero-copy transfer, such as TLS.
    ///
    /// @return the number of bytes copied; less than the size only if the log was truncated in the meantime
    public int readInto(ByteBuf target) {
        return file.file().read(target, position, size);
    }

    /// Returns the bytes as a stream, which is valid while the caller holds its reference.
    public InputStream stream() {
        return new FileStream(file.file(), position, position + size);
    }

    /// Returns a scanner of the batch headers, which the caller must close. It reports a partial last batch as
    /// corrupt.
    public BatchScanner scan(int windowSize) {
        return new BatchScanner(file.file(), position, position + size, windowSize);
    }

    /// Returns the bytes between two positions of a [#scan], with their own reference to the file.
    public FileRecords between(int from, int to) {
        return new FileRecords(file, from, to - from);
    }

    /// Releases one reference to the file.
    public void release() {
        file.release();
    }

    @Override
    public String toString() {
        return "FileRecords[%s, position %s, %s bytes]"
                .formatted(file.file().path().getFileName(), position, size);
    }
}
