package io.highwater.broker.protocol.wire;

import io.highwater.broker.protocol.Uuid;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Appends primitives to a growing buffer. Record batches are not copied: the writer keeps a reference and the position
/// at which they belong, and [#parts()] returns all parts in the order in which they must be sent.
///
/// The writer owns the buffer until `parts()` hands it over or [#release()] releases it.
///
/// Thread-safety: none.
public final class MessageWriter {
    private static final int MAX_SHORT_STRING = Short.MAX_VALUE;

    private final ByteBuf out;
    private final int start;
    private final Namespace namespace;
    private final List<Cut> cuts = new ArrayList<>(0);
    private int recordBytes;

    /// Records to send after the buffer has been sent up to `position`.
    private record Cut(int position, Records records) {}

    public MessageWriter(ByteBuf out) {
        this(out, Namespace.ROOT);
    }

    /// Creates a writer that removes the namespace's prefix from the names that it writes.
    public MessageWriter(ByteBuf out, Namespace namespace) {
        this.out = out;
        this.start = out.writerIndex();
        this.namespace = namespace;
    }

    /// Serializes a message after a 16-bit prefix, which is the format of keys and values in coordinator topics.
    public static byte[] prefixed(short prefix, Message message, short version) {
        var bytes = Unpooled.buffer().writeShort(prefix);
        message.write(new MessageWriter(bytes), version);
        return ByteBufUtil.getBytes(bytes);
    }

    /// Returns the number of bytes written so far, including records.
    public int size() {
        return out.writerIndex() - start + recordBytes;
    }

    /// Returns the written bytes, excluding record batches. The writer still owns the buffer.
    public ByteBuf buffer() {
        return out;
    }

    /// Overwrites four bytes, such as a size prefix, at a position relative to the writer's start. No records may
    /// precede that position.
    public void setInt(int position, int value) {
        out.setInt(start + position, value);
    }

    public void writeByte(byte value) {
        out.writeByte(value);
    }

    public void writeBoolean(boolean value) {
        out.writeByte(value ? 1 : 0);
    }

    public void writeShort(short value) {
        out.writeShort(value);
    }

    public void writeUnsignedShort(int value) {
        if (value < 0 || value > 0xFFFF) {
            throw new IllegalArgumentException("uint16 cannot be " + value);
        }
        out.writeShort(value);
    }

    public void writeInt(int value) {
        out.writeInt(value);
    }

    public void writeUnsignedInt(long value) {
        if (value < 0 || value > 0xFFFF_FFFFL) {
            throw new IllegalArgumentException("uint32 cannot be " + value);
        }
        out.writeInt((int) value);
    }

    public void writeLong(long value) {
        out.writeLong(value);
    }

    public void writeDouble(double value) {
        out.writeDouble(value);
    }

    public void writeUuid(Uuid value) {
        out.writeLong(value.msb());
        out.writeLong(value.lsb());
    }

    public void writeUnsignedVarint(int value) {
        var rest = value;
        while ((rest & ~0x7F) != 0) {
            out.writeByte((rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        out.writeByte(rest);
    }

    public void writeString(@Nullable String value, boolean compact) {
        if (value == null) {
            writeStringLength(-1, compact);
            return;
        }
        var length = ByteBufUtil.utf8Bytes(value);
        writeStringLength(length, compact);
        ByteBufUtil.reserveAndWriteUtf8(out, value, length);
    }

    /// Writes the client's form of a stored topic name, group id or transactional id.
    public void writeName(@Nullable String stored, boolean compact) {
        writeString(stored == null ? null : namespace.unqualify(stored), compact);
    }

    /// Writes an error message, truncated to the maximum string length because it may quote very long names.
    public void writeErrorMessage(@Nullable String text, boolean compact) {
        String value = text == null ? null : namespace.unqualifyText(text);
        boolean isTooLong = value != null && ByteBufUtil.utf8Bytes(value) > MAX_SHORT_STRING;
        writeString(value != null && isTooLong ? value.substring(0, MAX_SHORT_STRING / 3) : value, compact);
    }

    public void writeBytes(byte @Nullable [] value, boolean compact) {
        if (value == null) {
            writeLength(-1, compact);
            return;
        }
        writeLength(value.length, compact);
        out.writeBytes(value);
    }

    public void writeRecords(@Nullable Records value, boolean compact) {
        if (value == null) {
            writeLength(-1, compact);
            return;
        }
        writeLength(value.sizeInBytes(), compact);
        writeRecords(value);
    }

    /// Writes records without a length prefix.
    public void writeRecords(Records records) {
        if (records.sizeInBytes() > 0) {
            cuts.add(new Cut(out.writerIndex(), records));
            recordBytes += records.sizeInBytes();
        }
    }

    /// Writes the number of array elements, or -1 for null.
    public void writeArrayLength(int length, boolean compact) {
        writeLength(length, compact);
    }

    /// Starts a tagged field. Pass the result to [#endTaggedField(int)], and write no records in between.
    public int beginTaggedField(int tag) {
        writeUnsignedVarint(tag);
        out.writeByte(0);
        return out.writerIndex();
    }

    /// Writes a tagged field's size. One byte was reserved for it, so only fields of 128 bytes or more are moved.
    public void endTaggedField(int begin) {
        var size = out.writerIndex() - begin;
        var extra = varintSize(size) - 1;
        if (extra > 0) {
            out.ensureWritable(extra);
            shift(begin, size, extra);
        }
        out.writerIndex(begin - 1);
        writeUnsignedVarint(size);
        out.writerIndex(begin + extra + size);
    }

    /// Returns the output in order, as [ByteBuf]s and [Records]. The caller must release each `ByteBuf`, and must
    /// not use the writer afterwards.
    public List<Object> parts() {
        if (cuts.isEmpty()) {
            return List.of(out);
        }
        var parts = new ArrayList<Object>(2 * cuts.size() + 1);
        var position = start;
        for (var cut : cuts) {
            if (cut.position() > position) {
                parts.add(out.retainedSlice(position, cut.position() - position));
                position = cut.position();
            }
            parts.add(cut.records());
        }
        if (out.writerIndex() > position) {
            parts.add(out.retainedSlice(position, out.writerIndex() - position));
        }
        out.release();
        return Collections.unmodifiableList(parts);
    }

    /// Releases the buffer of a message that will not be sent.
    public void release() {
        out.release();
    }

    private void shift(int begin, int size, int by) {
        var copy = out.copy(begin, size);
        out.setBytes(begin + by, copy);
        copy.release();
    }

    private void writeStringLength(int length, boolean compact) {
        if (length > MAX_SHORT_STRING) {
            throw new IllegalArgumentException("A string has at most 32767 bytes but this one has " + length);
        }
        if (compact) {
            writeUnsignedVarint(length + 1);
        } else {
            out.writeShort(length);
        }
    }

    private void writeLength(int length, boolean compact) {
        if (compact) {
            writeUnsignedVarint(length + 1);
        } else {
            out.writeInt(length);
        }
    }

    private static int varintSize(int value) {
        return Math.max(1, (38 - Integer.numberOfLeadingZeros(value)) / 7);
    }
}
