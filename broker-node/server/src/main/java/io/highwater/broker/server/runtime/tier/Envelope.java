package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.protocol.record.Crc32C;
import io.highwater.broker.server.store.StoreException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Optional;
import java.util.function.Consumer;

/// The binary framing of manifests and indexes: u32 CRC-32C of the rest, i16 version, content.
final class Envelope {
    private static final short VERSION = 1;

    private Envelope() {}

    static byte[] seal(Consumer<ByteBuf> content) {
        ByteBuf buffer = Unpooled.buffer().writeInt(0).writeShort(VERSION);
        content.accept(buffer);
        return ByteBufUtil.getBytes(buffer.setInt(0, checksum(buffer)));
    }

    /// Returns the content; empty if the bytes are corrupt.
    static Optional<ByteBuf> open(byte[] bytes) {
        ByteBuf buffer = Unpooled.wrappedBuffer(bytes);
        if (bytes.length < Integer.BYTES + Short.BYTES || buffer.readInt() != checksum(buffer)) {
            return Optional.empty();
        }
        if (buffer.readShort() != VERSION) {
            throw new StoreException("a newer version of this program has written to the store; upgrade this node");
        }
        return Optional.of(buffer);
    }

    private static int checksum(ByteBuf buffer) {
        return (int) Crc32C.compute(buffer, Integer.BYTES, buffer.writerIndex() - Integer.BYTES);
    }
}
