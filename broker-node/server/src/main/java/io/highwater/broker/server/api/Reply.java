package io.highwater.broker.server.api;

import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.ResponseHeader;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.MessageWriter;
import io.highwater.broker.protocol.wire.Namespace;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.List;

/// A serialized response: buffers and log file slices in order, starting with the total size. It has no parts if the
/// client expects no response (`acks=0`).
///
/// @param parts each a `ByteBuf`, `FileRecords` or `BufferRecords`; the connection releases them
/// @param throttleMs how long the connection is muted after the response, for a quota violation; usually 0
/// @param isLast whether the connection is closed after this response
public record Reply(List<Object> parts, int throttleMs, boolean isLast) {
    private static final int INITIAL_BYTES = 256;

    /// The reply that sends nothing.
    public static final Reply NONE = new Reply(List.of());

    /// Creates a reply that neither mutes nor closes the connection.
    public Reply(List<Object> parts) {
        this(parts, 0);
    }

    public Reply(List<Object> parts, int throttleMs) {
        this(parts, throttleMs, false);
    }

    public Reply {
        parts = List.copyOf(parts);
    }

    /// Serializes a response with its size prefix and header.
    public static Reply of(ApiKey key, short version, int correlationId, Message response, int throttleMs) {
        return of(key, version, correlationId, response, throttleMs, Integer.MAX_VALUE, Namespace.ROOT);
    }

    /// Serializes a response within a size limit, with the names that the namespace's clients use.
    ///
    /// @throws IndexOutOfBoundsException if the response exceeds `maxBytes`, not counting its records
    static Reply of(
            ApiKey key,
            short version,
            int correlationId,
            Message response,
            int throttleMs,
            int maxBytes,
            Namespace namespace) {
        var writer = new MessageWriter(ByteBufAllocator.DEFAULT.buffer(INITIAL_BYTES, maxBytes), namespace);
        try {
            writer.writeInt(0);
            new ResponseHeader().correlationId(correlationId).write(writer, key.responseHeaderVersion(version));
            response.write(writer, version);
            writer.setInt(0, writer.size() - Integer.BYTES);
        } catch (RuntimeException e) {
            writer.release();
            throw e;
        }
        return new Reply(writer.parts(), throttleMs);
    }

    /// Creates a reply from raw bytes, prefixed with their size.
    public static Reply of(byte[] data) {
        return new Reply(List.of(Unpooled.buffer(Integer.BYTES + data.length)
                .writeInt(data.length)
                .writeBytes(data)));
    }

    /// Returns the bytes held in buffers, excluding log file slices.
    public long bytesInMemory() {
        long bytes = 0;
        for (Object part : parts) {
            bytes += switch (part) {
                case ByteBuf buffer -> buffer.capacity();
                case BufferRecords(ByteBuf records) -> records.readableBytes();
                default -> 0;
            };
        }
        return bytes;
    }

    /// Returns a copy that closes the connection once it is sent.
    public Reply thenClose() {
        return new Reply(parts, 0, true);
    }

    /// Copies the reply into one buffer, for callers that do not write it to a socket. Releases the parts.
    public ByteBuf gather() {
        ByteBuf all = Unpooled.buffer();
        for (Object part : parts) {
            switch (part) {
                case ByteBuf buffer -> all.writeBytes(buffer);
                case BufferRecords(ByteBuf records) -> all.writeBytes(records);
                case FileRecords records -> records.readInto(all);
                default -> throw new IllegalStateException("cannot send a " + part.getClass());
            }
        }
        release();
        return all;
    }

    /// Releases the parts of a reply that will not be sent.
    public void release() {
        for (Object part : parts) {
            switch (part) {
                case ByteBuf buffer -> buffer.release();
                case BufferRecords(ByteBuf records) -> records.release();
                case FileRecords records -> records.release();
                default -> throw new IllegalStateException("cannot release a " + part.getClass());
            }
        }
    }
}
