package io.highwater.broker.log.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.FlippedBit;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.protocol.record.Crc32C;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The unit of one journal write. A frame starts at a block boundary, so a torn write cannot damage an earlier frame.
///
/// ```
/// frame: CRC-32C of the rest (4) | length (4) | salt (8) | lap (8) | entries | zeros up to the next block
/// entry: length of the name (2) | name | position in the segment (8) | length (4) | bytes
/// ```
///
/// The name is a segment's path relative to the log directory. An entry with position -1 revokes the earlier entries
/// with that name.
///
/// Thread-safety: none. One instance is reused as the buffer for successive frames.
final class Frame {
    static final int MAX_BYTES = 1024 * 1024;
    static final int HEADER_BYTES = 24;

    private static final int LENGTH_AT = 4;
    private static final int SALT_AT = 8;
    private static final int LAP_AT = 16;
    private static final int ENTRY_HEADER_BYTES = 14;
    private static final long REVOKED = -1;

    private final ByteBuf buffer = Unpooled.wrappedBuffer(
            ByteBuffer.allocateDirect(MAX_BYTES + Disk.BLOCK_BYTES).alignedSlice(Disk.BLOCK_BYTES));

    /// @param bytes the entry's data, valid until the frame is reused
    record Entry(String name, long position, ByteBuf bytes) {
        boolean revokes() {
            return position == REVOKED;
        }
    }

    /// Distinguishes the frames of one pass through a journal file from stale frames of earlier passes.
    record Stamp(long salt, long lap) {}

    static int entryBytes(byte[] name, int length) {
        return ENTRY_HEADER_BYTES + name.length + length;
    }

    // ---- writing ----

    void clear() {
        buffer.setIndex(0, HEADER_BYTES);
    }

    /// Adds a range of a segment to the frame. Returns false if the segment ends before the range does.
    boolean add(byte[] name, LogFile segment, long position, int length) {
        begin(name, position, length);
        return segment.read(buffer, position, length) == length;
    }

    void revoke(byte[] name) {
        begin(name, REVOKED, 0);
    }

    private void begin(byte[] name, long position, int length) {
        buffer.writeShort(name.length).writeBytes(name).writeLong(position).writeInt(length);
    }

    /// Completes the frame's header, and pads the frame with zeros to `paddedBytes`.
    ByteBuf seal(Stamp stamp, int paddedBytes) {
        var length = buffer.writerIndex();
        buffer.setInt(LENGTH_AT, length).setLong(SALT_AT, stamp.salt()).setLong(LAP_AT, stamp.lap());
        buffer.setInt(0, checksum(length));
        return buffer.writeZero(paddedBytes - length);
    }

    /// Returns a block of zeros, which is not a valid frame.
    ByteBuf blank() {
        return buffer.clear().writeZero(Disk.BLOCK_BYTES);
    }

    /// Returns the frame's size in the file, in bytes, rounded up to whole blocks.
    int size() {
        return Math.ceilDiv(buffer.writerIndex(), Disk.BLOCK_BYTES) * Disk.BLOCK_BYTES;
    }

    // ---- reading ----

    /// Reads the frame at `position`, or returns empty if there is no intact frame.
    Optional<Stamp> read(LogFile file, long position) {
        return claim(file, position).filter(_ -> load(file, position, length()) && isWhole());
    }

    /// Returns the stamp in the header at `position`, without validating the frame.
    Optional<Stamp> claim(LogFile file, long position) {
        return file.read(buffer.clear(), position, HEADER_BYTES) < HEADER_BYTES
                ? Optional.empty()
                : Optional.of(stamp());
    }

    /// Like [#read], but corrects a single flipped bit in the frame.
    Optional<Stamp> readRepaired(LogFile file, long position) {
        if (claim(file, position).isEmpty()) {
            return Optional.empty();
        }
        var length = length();
        for (var bit = 0; bit < Integer.SIZE; bit++) {
            var other = length ^ (1 << bit);
            if (load(file, position, other) && buffer.setInt(LENGTH_AT, other).getInt(0) == checksum(other)) {
                return Optional.of(stamp());
            }
        }
        var isRepaired = load(file, position, length)
                && FlippedBit.repair(buffer, LENGTH_AT, length - LENGTH_AT, buffer.getInt(0))
                && length() == length;
        return isRepaired ? Optional.of(stamp()) : Optional.empty();
    }

    private boolean load(LogFile file, long position, int length) {
        return length >= HEADER_BYTES && length <= MAX_BYTES && file.read(buffer.clear(), position, length) == length;
    }

    private boolean isWhole() {
        return buffer.getInt(0) == checksum(length());
    }

    private int length() {
        return buffer.getInt(LENGTH_AT);
    }

    private Stamp stamp() {
        return new Stamp(buffer.getLong(SALT_AT), buffer.getLong(LAP_AT));
    }

    List<Entry> entries() {
        var entries = new ArrayList<Entry>();
        var rest = buffer.duplicate().skipBytes(HEADER_BYTES);
        while (rest.isReadable()) {
            var name = rest.readString(rest.readUnsignedShort(), UTF_8);
            entries.add(new Entry(name, rest.readLong(), rest.readSlice(rest.readInt())));
        }
        return entries;
    }

    private int checksum(int length) {
        return (int) Crc32C.compute(buffer, LENGTH_AT, length - LENGTH_AT);
    }
}
