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

    /// The first `size` bytes of a file that is no segment. It closes when the last share is given back.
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

    /// Whether the read that found these records has left others behind, because its limit or its file ended first.
    public boolean hasMore() {
        return hasMore;
    }

    /// Returns a copy with [#hasMore] set, which takes over this instance's reference to the file.
    public FileRecords withMore() {
        return new FileRecords(file, position, size, true);
    }

    /// First byte in the file.
    public long position() {
        return position;
    }

    /// The channel to transfer from.
    ///
    /// @throws UnsupportedOperationException on a simulated disk; use [#readInto] there
    public FileChannel channel() {
        return file.file().channel();
    }

    /// Copies the bytes, for transports that cannot take them from the file, TLS above all.
    ///
    /// @return how many; fewer than the size only when the log was truncated meanwhile
    public int readInto(ByteBuf target) {
        return file.file().read(target, position, size);
    }

    /// The bytes as a stream, which is valid while the caller has its share.
    public InputStream stream() {
        return new FileStream(file.file(), position, position + size);
    }

    /// A walk through the headers, which the caller closes. It takes a last batch that is cut off for damage.
    public BatchScanner scan(int windowSize) {
        return new BatchScanner(file.file(), position, position + size, windowSize);
    }

    /// The bytes between two positions of a [#scan], with a share of their own.
    public FileRecords between(int from, int to) {
        return new FileRecords(file, from, to - from);
    }

    /// Gives one share back.
    public void release() {
        file.release();
    }

    @Override
    public String toString() {
        return "FileRecords[%s, position %s, %s bytes]"
                .formatted(file.file().path().getFileName(), position, size);
    }
}
