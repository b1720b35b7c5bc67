package io.highwater.broker.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.OptionalInt;

/// Splits a connection's input into frames: a four-byte size, followed by that many bytes.
///
/// A frame that arrived in one read is returned as a slice. A fragmented frame is collected in a buffer that grows with
/// the received bytes, so a declared size allocates nothing until the data arrives.
///
/// Thread-safety: none; owned by the connection.
final class FrameDecoder {
    private static final int SIZE_BYTES = 4;
    /// The size of the API key, version and correlation id, with which every request begins.
    private static final int MIN_FRAME_BYTES = 8;

    private static final int GROWTH = 4;
    private static final int TLS_HANDSHAKE = 0x16;

    private final int maxRequestBytes;
    private final ByteBufAllocator allocator;
    private int minFrameBytes = MIN_FRAME_BYTES;
    private int maxFrameBytes;
    private ByteBuf pending = Unpooled.EMPTY_BUFFER;

    FrameDecoder(int maxFrameBytes, ByteBufAllocator allocator) {
        this.maxRequestBytes = maxFrameBytes;
        this.maxFrameBytes = maxFrameBytes;
        this.allocator = allocator;
    }

    /// Sets the frame size limits for a login, or for normal requests if the argument is empty.
    void expect(OptionalInt loginFrameBytes) {
        minFrameBytes = loginFrameBytes.isPresent() ? 0 : MIN_FRAME_BYTES;
        maxFrameBytes = loginFrameBytes.orElse(maxRequestBytes);
    }

    /// Appends received bytes, taking ownership of the buffer.
    void add(ByteBuf bytes) {
        if (!pending.isReadable()) {
            pending.release();
            pending = bytes;
            return;
        }
        try {
            makeRoomFor(bytes.readableBytes());
            pending.writeBytes(bytes);
        } finally {
            bytes.release();
        }
    }

    /// Whether a complete frame, or an invalid size prefix, is buffered.
    boolean hasNext() {
        if (pending.readableBytes() < SIZE_BYTES) {
            return false;
        }
        int size = pending.getInt(pending.readerIndex());
        return size < minFrameBytes || size > maxFrameBytes || pending.readableBytes() - SIZE_BYTES >= size;
    }

    /// Returns the next frame without its size prefix; the caller releases it. Requires [#hasNext].
    ByteBuf next() throws FrameViolationException {
        int size = pending.getInt(pending.readerIndex());
        if (size < minFrameBytes || size > maxFrameBytes) {
            throw violation(size);
        }
        pending.skipBytes(SIZE_BYTES);
        if (pending.readableBytes() > size) {
            return pending.readRetainedSlice(size);
        }
        // Hand over the whole buffer with the last frame, so that an idle connection holds none.
        ByteBuf last = pending;
        pending = Unpooled.EMPTY_BUFFER;
        return last;
    }

    /// Returns the size of the incomplete frame, or 0 if there is none or its size is unknown.
    int awaitedBytes() {
        return hasNext() ? 0 : Math.max(announced() - SIZE_BYTES, 0);
    }

    /// Returns the bytes received but not yet returned as frames.
    int pendingBytes() {
        return pending.readableBytes();
    }

    /// Returns the capacity of the decoder's buffer.
    int bufferBytes() {
        return pending.capacity();
    }

    void close() {
        pending.release();
        pending = Unpooled.EMPTY_BUFFER;
    }

    private void makeRoomFor(int more) {
        if (pending.writableBytes() >= more) {
            return;
        }
        int have = pending.readableBytes();
        ByteBuf larger = allocator.buffer(Math.max(have + more, Math.min(announced(), have * GROWTH)));
        larger.writeBytes(pending);
        pending.release();
        pending = larger;
    }

    private int announced() {
        if (pending.readableBytes() < SIZE_BYTES) {
            return 0;
        }
        long size = pending.getInt(pending.readerIndex());
        return (int) Math.clamp(size + SIZE_BYTES, 0L, Math.min(Integer.MAX_VALUE, (long) maxFrameBytes + SIZE_BYTES));
    }

    private FrameViolationException violation(int size) {
        int start = pending.readerIndex();
        if (pending.getByte(start) == TLS_HANDSHAKE && pending.getByte(start + 1) == 3) {
            return new FrameViolationException("the client speaks TLS to a plaintext listener");
        }
        if (looksLikeHttp(start)) {
            return new FrameViolationException("the client speaks HTTP; this port speaks the Kafka protocol");
        }
        if (size > maxFrameBytes) {
            return new FrameViolationException("a request of %s bytes exceeds %s = %s"
                    .formatted(
                            size,
                            minFrameBytes == 0 ? "sasl.server.max.receive.size" : "socket.request.max.bytes",
                            maxFrameBytes));
        }
        return new FrameViolationException("a request cannot have %s bytes".formatted(size));
    }

    /// Whether the size prefix looks like an HTTP method: four capital letters, or three and a space.
    private boolean looksLikeHttp(int start) {
        for (int index = 0; index < SIZE_BYTES; index++) {
            byte character = pending.getByte(start + index);
            boolean capital = character >= 'A' && character <= 'Z';
            if (!capital && !(index == SIZE_BYTES - 1 && character == ' ')) {
                return false;
            }
        }
        return true;
    }
}
