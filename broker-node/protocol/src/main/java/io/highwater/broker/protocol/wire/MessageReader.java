package io.highwater.broker.protocol.wire;

import io.highwater.broker.protocol.Uuid;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Reads primitives from a buffer that the caller owns, starting at its reader index. The input is untrusted: each
/// declared length is checked against the remaining bytes before anything is allocated.
///
/// `compact` selects the encoding of lengths: fixed-width, or unsigned varints of length + 1 (from the first flexible
/// version of a message on).
///
/// A few bytes on the wire can need much memory once parsed, so the reader reports its allocations in advance.
///
/// Thread-safety: none.
public final class MessageReader {
    /// The estimated memory per array element: its object, the handler's state for it, and its part of the
    /// response.
    public static final int ELEMENT_BYTES = 384;

    /// The memory factor for strings and bytes, which are stored and may be echoed in the response and an error
    /// message.
    private static final int COPIES = 3;

    private static final int WEIGHING_STEP_BYTES = 1024;
    private static final int NULL_LENGTH = -1;

    /// The length up to which a string can always be written back. Each invalid UTF-8 byte becomes three bytes.
    private static final int ALWAYS_WRITABLE_BYTES = Short.MAX_VALUE / 3;

    private final ByteBuf in;
    private final int start;
    private final LongConsumer scale;
    private final Namespace namespace;
    private long unreported;

    /// Creates a reader without memory accounting.
    public MessageReader(ByteBuf in) {
        this(in, _ -> {});
    }

    /// @param scale receives the bytes about to be allocated, in steps of at least 1 KiB; throws to reject the
    ///     message
    public MessageReader(ByteBuf in, LongConsumer scale) {
        this(in, scale, Namespace.ROOT);
    }

    /// Creates a reader with memory accounting that qualifies a client's names with its namespace's prefix.
    public MessageReader(ByteBuf in, LongConsumer scale, Namespace namespace) {
        this.in = in;
        this.start = in.readerIndex();
        this.scale = scale;
        this.namespace = namespace;
    }

    /// Returns the number of unread bytes.
    public int remaining() {
        return in.readableBytes();
    }

    public byte readByte() {
        require("int8", Byte.BYTES);
        return in.readByte();
    }

    public boolean readBoolean() {
        require("bool", Byte.BYTES);
        return in.readByte() != 0;
    }

    public short readShort() {
        require("int16", Short.BYTES);
        return in.readShort();
    }

    public int readUnsignedShort() {
        require("uint16", Short.BYTES);
        return in.readUnsignedShort();
    }

    public int readInt() {
        require("int32", Integer.BYTES);
        return in.readInt();
    }

    public long readUnsignedInt() {
        require("uint32", Integer.BYTES);
        return in.readUnsignedInt();
    }

    public long readLong() {
        require("int64", Long.BYTES);
        return in.readLong();
    }

    public double readDouble() {
        require("float64", Double.BYTES);
        return in.readDouble();
    }

    public Uuid readUuid() {
        require("uuid", 2 * Long.BYTES);
        var msb = in.readLong();
        var lsb = in.readLong();
        return msb == 0 && lsb == 0 ? Uuid.ZERO : new Uuid(msb, lsb);
    }

    public int readUnsignedVarint() {
        var value = 0;
        for (var shift = 0; shift < 35; shift += 7) {
            require("varint", Byte.BYTES);
            var next = in.readByte();
            value |= (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new MalformedMessageException("varint before position %s is longer than 5 bytes".formatted(position()));
    }

    public String readString(boolean compact) {
        var length = readLength("string", compact, true);
        if (length < 0) {
            throw MalformedMessageException.unexpectedNull("string", position());
        }
        return decode(length);
    }

    public @Nullable String readNullableString(boolean compact) {
        var length = readLength("string", compact, true);
        return length < 0 ? null : decode(length);
    }

    /// Reads a topic name and returns its stored form, which includes the namespace's prefix.
    public String readTopicName(boolean compact) {
        return namespace.qualifyTopic(readString(compact));
    }

    public @Nullable String readNullableTopicName(boolean compact) {
        var name = readNullableString(compact);
        return name == null ? null : namespace.qualifyTopic(name);
    }

    /// Reads a group id or transactional id, and qualifies it with the namespace's prefix.
    public String readName(boolean compact) {
        return namespace.qualify(readString(compact));
    }

    public @Nullable String readNullableName(boolean compact) {
        var name = readNullableString(compact);
        return name == null ? null : namespace.qualify(name);
    }

    public byte[] readBytes(boolean compact) {
        var bytes = readNullableBytes(compact);
        if (bytes == null) {
            throw MalformedMessageException.unexpectedNull("bytes", position());
        }
        return bytes;
    }

    public byte @Nullable [] readNullableBytes(boolean compact) {
        var length = readLength("bytes", compact, false);
        if (length < 0) {
            return null;
        }
        require("bytes", length);
        weigh((long) COPIES * length);
        var bytes = new byte[length];
        in.readBytes(bytes);
        return bytes;
    }

    /// Reads record batches as a slice of the input buffer, without copying. Valid only as long as that buffer is.
    public Records readRecords(boolean compact) {
        var records = readNullableRecords(compact);
        if (records == null) {
            throw MalformedMessageException.unexpectedNull("records", position());
        }
        return records;
    }

    /// Reads nullable record batches; see [#readRecords(boolean)].
    public @Nullable Records readNullableRecords(boolean compact) {
        var length = readLength("records", compact, false);
        if (length < 0) {
            return null;
        }
        require("records", length);
        return new BufferRecords(in.readSlice(length));
    }

    /// Reads the number of array elements that follow.
    ///
    /// @throws MalformedMessageException if the array is null, or declares more elements than there are bytes left
    public int readArrayLength(boolean compact) {
        var length = readNullableArrayLength(compact);
        if (length < 0) {
            throw MalformedMessageException.unexpectedNull("array", position());
        }
        return length;
    }

    /// Like [#readArrayLength(boolean)], but returns -1 for a null array.
    public int readNullableArrayLength(boolean compact) {
        var length = readLength("array", compact, false);
        if (length > in.readableBytes()) {
            throw MalformedMessageException.tooShort("array", position(), length, in.readableBytes());
        }
        weigh((long) ELEMENT_BYTES * Math.max(0, length));
        return length;
    }

    /// Returns a bounded initial list capacity for an array whose declared length is untrusted.
    public static int initialCapacity(int announced) {
        return Math.min(announced, 128);
    }

    /// Reads a tagged field's size, and returns the number of bytes that remain after the field.
    public int beginTaggedField() {
        var size = readUnsignedVarint();
        require("tagged field", size);
        return in.readableBytes() - size;
    }

    /// Checks that a tagged field had its declared size.
    public void endTaggedField(int remainingAfter) {
        if (in.readableBytes() != remainingAfter) {
            throw new MalformedMessageException("tagged field before position %s is %s bytes longer than announced"
                    .formatted(position(), remainingAfter - in.readableBytes()));
        }
    }

    /// Skips a tagged field with an unknown tag.
    public void skipTaggedField() {
        var size = readUnsignedVarint();
        require("tagged field", size);
        in.skipBytes(size);
    }

    /// Reads the number of tagged fields that follow, each of which needs at least two bytes.
    public int readTaggedFieldCount() {
        var count = readUnsignedVarint();
        if (count < 0 || count > in.readableBytes() / 2) {
            throw MalformedMessageException.tooShort("tagged fields", position(), 2L * count, in.readableBytes());
        }
        return count;
    }

    /// Skips a whole section of unknown tagged fields.
    public void skipTaggedFields() {
        var count = readTaggedFieldCount();
        for (var i = 0; i < count; i++) {
            readUnsignedVarint();
            skipTaggedField();
        }
    }

    private int readLength(String kind, boolean compact, boolean shortLength) {
        var length = compact ? readUnsignedVarint() - 1 : shortLength ? readShort() : readInt();
        if (length < NULL_LENGTH) {
            throw new MalformedMessageException(
                    "%s before position %s has length %s".formatted(kind, position(), length));
        }
        return length;
    }

    private String decode(int length) {
        if (length > Short.MAX_VALUE) {
            throw new MalformedMessageException(
                    "string before position %s has length %s".formatted(position(), length));
        }
        require("string", length);
        weigh((long) COPIES * length);
        var text = length == 0 ? "" : in.readString(length, StandardCharsets.UTF_8);
        if (length > ALWAYS_WRITABLE_BYTES && ByteBufUtil.utf8Bytes(text) > Short.MAX_VALUE) {
            throw new MalformedMessageException("string before position %s is not in UTF-8".formatted(position()));
        }
        return text;
    }

    private void weigh(long bytes) {
        unreported += bytes;
        if (unreported >= WEIGHING_STEP_BYTES) {
            scale.accept(unreported);
            unreported = 0;
        }
    }

    private void require(String kind, int size) {
        if (size < 0 || size > in.readableBytes()) {
            throw MalformedMessageException.tooShort(kind, position(), size, in.readableBytes());
        }
    }

    private int position() {
        return in.readerIndex() - start;
    }
}
