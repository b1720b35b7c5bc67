package io.highwater.broker.log.store;

import io.netty.buffer.ByteBuf;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/// An open file of records.
///
/// Thread-safety: one thread writes; any thread may read or force at the same time.
public interface LogFile extends AutoCloseable {
    /// Returns the path with which the file was opened, even after a rename.
    Path path();

    /// Returns the size in bytes.
    long size();

    /// Writes all readable bytes of `source` at `position`, without moving its reader index. After an exception, an
    /// unknown part of them has been written.
    void write(ByteBuf source, long position);

    /// Reads up to `length` bytes at `position` and appends them to `target`.
    ///
    /// @return the number of bytes read; less than `length` only at the end of the file, and 0 beyond it
    int read(ByteBuf target, long position, int length);

    void truncate(long size);

    /// Fsyncs the file's content.
    void force();

    /// Returns the underlying channel, for zero-copy transfer only.
    ///
    /// @throws UnsupportedOperationException on a simulated disk
    FileChannel channel();

    @Override
    void close();
}
