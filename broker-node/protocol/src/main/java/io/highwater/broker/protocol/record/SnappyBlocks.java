package io.highwater.broker.protocol.record;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.xerial.snappy.Snappy;

/// Reads the framing of snappy-java, and raw Snappy as some clients send it. The library's own stream allocates
/// whatever length a block declares; this one first checks it against the available input and the size limit.
///
/// ```
/// header  82 'S' 'N' 'A' 'P' 'P' 'Y' 00, version i32, lowest compatible version i32
/// block   size i32, that many bytes of raw Snappy      ... repeated to the end
/// ```
final class SnappyBlocks extends InputStream {
    private static final byte[] MAGIC = {(byte) 0x82, 'S', 'N', 'A', 'P', 'P', 'Y', 0};
    private static final int HEADER_SIZE = MAGIC.length + 2 * Integer.BYTES;
    /// The maximum plausible expansion: a Snappy copy yields at most 64 bytes from at least two. A larger declared
    /// length is rejected before memory is allocated.
    private static final int MOST_FROM_ONE_BYTE = 64;

    private final ByteBuf in;
    private final boolean framed;
    private final int limit;
    private int allowed;
    private ByteBuffer block = ByteBuffer.allocate(0);
    /// The off-heap memory of the current block. Raw Snappy is a single block, as large as all records together.
    private @Nullable Arena arena;

    /// @param in the compressed bytes; its reader index advances
    /// @param allowed the maximum decompressed size in bytes
    SnappyBlocks(ByteBuf in, int allowed) {
        this.in = in;
        this.limit = allowed;
        this.allowed = allowed;
        this.framed = startsWithHeader(in);
        if (framed) {
            in.skipBytes(HEADER_SIZE);
        }
    }

    private static boolean startsWithHeader(ByteBuf in) {
        if (in.readableBytes() < HEADER_SIZE) {
            return false;
        }
        var start = new byte[MAGIC.length];
        in.getBytes(in.readerIndex(), start);
        return Arrays.equals(start, MAGIC);
    }

    @Override
    public int read() throws IOException {
        return fill() ? block.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        var size = Math.min(length, block.remaining());
        block.get(target, offset, size);
        return size;
    }

    /// Ensures that a byte is available, or returns false at the end.
    private boolean fill() throws IOException {
        while (!block.hasRemaining()) {
            if (!in.isReadable()) {
                return false;
            }
            block = nextBlock();
        }
        return true;
    }

    @Override
    public void close() {
        if (arena != null) {
            arena.close();
            arena = null;
        }
    }

    @SuppressWarnings("MustBeClosedChecker") // closed by the next nextBlock() or by close()
    private ByteBuffer nextBlock() throws IOException {
        close();
        arena = Arena.ofConfined();
        var compressed =
                arena.allocate(framed ? blockSize() : in.readableBytes()).asByteBuffer();
        compressed.put(0, in.readSlice(compressed.capacity()).nioBuffer().slice(), 0, compressed.capacity());
        var size = Snappy.uncompressedLength(compressed);
        if (size < 0 || size > (long) MOST_FROM_ONE_BYTE * compressed.capacity()) {
            throw new MalformedRecordException(
                    "A snappy block of %s bytes claims to hold %s".formatted(compressed.capacity(), size));
        }
        if (size > allowed) {
            throw new DecompressedTooLargeException(Compression.SNAPPY, limit);
        }
        allowed -= size;
        var result = arena.allocate(size).asByteBuffer();
        Snappy.uncompress(compressed, result);
        return result;
    }

    private int blockSize() {
        var available = in.readableBytes() - Integer.BYTES;
        var size = available < 0 ? -1 : in.readInt();
        if (size < 0 || size > available) {
            throw new MalformedRecordException(
                    "A snappy block claims %s bytes but %s are left".formatted(size, Math.max(available, 0)));
        }
        return size;
    }
}
