package io.highwater.broker.protocol.record;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.ZipException;

/// Decompresses the records of a batch in chunks. Only one chunk is in memory at a time, whatever the total size. The
/// bytes that are read can also be copied to an output stream.
///
/// Thread-safety: none.
final class RecordStream implements AutoCloseable {
    private static final int PIECE = 16 * 1024;

    private final Compression codec;
    private final InputStream in;
    private final OutputStream copy;
    private final long limit;
    private final byte[] piece = new byte[PIECE];
    private long size;

    /// @param payload the bytes after the batch header; its reader index advances
    /// @param limit the maximum decompressed size in bytes
    /// @param copy receives all decompressed bytes; not closed by this class
    /// @throws MalformedRecordException if the compressed data has an invalid header
    RecordStream(Compression codec, ByteBuf payload, long limit, OutputStream copy) {
        this.codec = codec;
        this.limit = limit;
        this.copy = copy;
        try {
            this.in = Codecs.decompressing(codec, payload, (int) Math.min(limit, Integer.MAX_VALUE));
        } catch (IOException | RuntimeException e) {
            throw damaged(e);
        }
    }

    /// Reads the next chunk, which [#piece] contains until the next call.
    ///
    /// @return the chunk's size in bytes, or -1 at the end
    /// @throws MalformedRecordException if the data is corrupt or exceeds the limit when decompressed
    int next() {
        var read = read();
        if (read < 0) {
            return -1;
        }
        size += read;
        if (size > limit) {
            throw new DecompressedTooLargeException(codec, limit);
        }
        try {
            copy.write(piece, 0, read);
        } catch (IOException e) {
            throw new IllegalStateException("Cannot compress %s bytes of records".formatted(read), e);
        }
        return read;
    }

    byte[] piece() {
        return piece;
    }

    private int read() {
        try {
            var read = in.read(piece, 0, PIECE);
            if (read == 0) {
                throw new ZipException("no progress");
            }
            return read;
        } catch (IOException | RuntimeException e) {
            throw damaged(e);
        }
    }

    private MalformedRecordException damaged(Exception cause) {
        return cause instanceof MalformedRecordException malformed
                ? malformed
                : new MalformedRecordException("Cannot decompress records with " + codec.configName(), cause);
    }

    @Override
    public void close() {
        try {
            in.close();
        } catch (IOException e) {
            throw damaged(e);
        }
    }
}
