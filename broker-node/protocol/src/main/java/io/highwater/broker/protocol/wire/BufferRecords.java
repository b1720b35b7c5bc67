package io.highwater.broker.protocol.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/// Record batches in memory, as the readable bytes of a buffer. When read from a message, the buffer is a slice of the
/// message's buffer and has the same lifetime; retain it to keep it longer.
public record BufferRecords(ByteBuf buffer) implements Records {
    public static final BufferRecords EMPTY = new BufferRecords(Unpooled.EMPTY_BUFFER);

    @Override
    public int sizeInBytes() {
        return buffer.readableBytes();
    }

    @Override
    public String toString() {
        return "BufferRecords[" + sizeInBytes() + " bytes]";
    }
}
