package io.highwater.broker.core.controller.image;

import io.highwater.broker.protocol.metadata.MetadataRecords;
import io.highwater.broker.protocol.wire.MalformedMessageException;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.protocol.wire.MessageWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/// Encodes and decodes the record values of `__cluster_metadata`, in Apache Kafka's format:
///
/// ```
/// varint frame version (1) │ varint record type │ varint version │ message
/// ```
public final class MetadataRecordCodec {
    private static final int FRAME_VERSION = 1;

    private MetadataRecordCodec() {}

    public static byte[] bytes(MetadataRecord record) {
        var buffer = Unpooled.buffer();
        var out = new MessageWriter(buffer);
        out.writeUnsignedVarint(FRAME_VERSION);
        out.writeUnsignedVarint(record.apiKey());
        out.writeUnsignedVarint(record.version());
        record.message().write(out, record.version());
        var bytes = new byte[buffer.readableBytes()];
        buffer.readBytes(bytes);
        return bytes;
    }

    /// Reads only the frame version and the API key, and returns the API key.
    public static short apiKey(ByteBuf bytes) {
        var in = new MessageReader(bytes);
        in.readUnsignedVarint();
        return (short) in.readUnsignedVarint();
    }

    /// Reads a record.
    ///
    /// @throws MalformedMessageException if the bytes are corrupt, or the record type or frame version is unknown
    public static MetadataRecord read(ByteBuf bytes) {
        var in = new MessageReader(bytes);
        var frame = in.readUnsignedVarint();
        if (frame != FRAME_VERSION) {
            throw new MalformedMessageException(
                    "metadata record has frame version %s, expected %s".formatted(frame, FRAME_VERSION));
        }
        var apiKey = (short) in.readUnsignedVarint();
        var version = (short) in.readUnsignedVarint();
        return new MetadataRecord(MetadataRecords.read(apiKey, in, version), version);
    }
}
