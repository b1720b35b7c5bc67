package io.highwater.broker.protocol.record;

import io.netty.buffer.ByteBuf;

/// A view of one record batch in a buffer. Nothing is copied: getters read and setters write the buffer.
///
/// ```
/// position  0 baseOffset           i64   not covered by the checksum
///           8 length               i32   bytes after this field
///          12 partitionLeaderEpoch i32   not covered by the checksum
///          16 magic                i8    2
///          17 crc                  u32   CRC-32C of everything from attributes on
///          21 attributes           i16   0-2 codec, 3 timestamp type, 4 transactional, 5 control, 6 delete horizon
///          23 lastOffsetDelta      i32
///          27 baseTimestamp        i64   the delete horizon, if attribute 6 is set
///          35 maxTimestamp         i64
///          43 producerId           i64   -1 for none
///          51 producerEpoch        i16
///          53 baseSequence         i32
///          57 recordCount          i32
///          61 records, compressed together
/// ```
///
/// The checksum excludes the base offset and the leader epoch, so a broker sets both in place, and the producer's bytes
/// otherwise reach the disk and consumers unchanged.
///
/// The caller must ensure that the whole batch is in the buffer, as [RecordBatches] and [BatchValidator] do.
///
/// Thread-safety: none. Does not retain the buffer.
public final class RecordBatch {
    /// The size in bytes of a batch without records.
    public static final int HEADER_SIZE = 61;
    /// The size of the base offset and length fields, which the length excludes.
    public static final int LOG_OVERHEAD = 12;
    /// The only supported record format version.
    public static final byte MAGIC = 2;

    public static final long NO_TIMESTAMP = -1;
    public static final long NO_PRODUCER_ID = -1;
    public static final short NO_PRODUCER_EPOCH = -1;
    public static final int NO_SEQUENCE = -1;
    public static final int NO_LEADER_EPOCH = -1;

    static final int BASE_OFFSET = 0;
    static final int LENGTH = 8;
    static final int LEADER_EPOCH = 12;
    static final int MAGIC_BYTE = 16;
    static final int CRC = 17;
    static final int ATTRIBUTES = 21;
    static final int LAST_OFFSET_DELTA = 23;
    static final int BASE_TIMESTAMP = 27;
    static final int MAX_TIMESTAMP = 35;
    static final int PRODUCER_ID = 43;
    static final int PRODUCER_EPOCH = 51;
    static final int BASE_SEQUENCE = 53;
    static final int RECORD_COUNT = 57;

    static final int CODEC_BITS = 0x07;
    static final int LOG_APPEND_TIME_BIT = 0x08;
    static final int TRANSACTIONAL_BIT = 0x10;
    static final int CONTROL_BIT = 0x20;
    static final int DELETE_HORIZON_BIT = 0x40;

    private final ByteBuf buffer;
    private final int position;

    /// @param position the absolute index at which the batch starts
    public RecordBatch(ByteBuf buffer, int position) {
        this.buffer = buffer;
        this.position = position;
    }

    /// Returns the underlying buffer.
    public ByteBuf buffer() {
        return buffer;
    }

    /// Returns the absolute index of the batch's first byte in the buffer.
    public int position() {
        return position;
    }

    public long baseOffset() {
        return buffer.getLong(position + BASE_OFFSET);
    }

    /// Returns the size of the whole batch, including the base offset and length fields.
    public int sizeInBytes() {
        return LOG_OVERHEAD + buffer.getInt(position + LENGTH);
    }

    public int partitionLeaderEpoch() {
        return buffer.getInt(position + LEADER_EPOCH);
    }

    public byte magic() {
        return buffer.getByte(position + MAGIC_BYTE);
    }

    /// Returns the stored checksum as an unsigned value.
    public long crc() {
        return buffer.getUnsignedInt(position + CRC);
    }

    public short attributes() {
        return buffer.getShort(position + ATTRIBUTES);
    }

    public int lastOffsetDelta() {
        return buffer.getInt(position + LAST_OFFSET_DELTA);
    }

    public long lastOffset() {
        return baseOffset() + lastOffsetDelta();
    }

    /// Returns the base offset of the following batch, unless compaction left a gap.
    public long nextOffset() {
        return lastOffset() + 1;
    }

    /// Returns the timestamp to which the records' timestamp deltas are relative.
    public long baseTimestamp() {
        return buffer.getLong(position + BASE_TIMESTAMP);
    }

    public long maxTimestamp() {
        return buffer.getLong(position + MAX_TIMESTAMP);
    }

    public long producerId() {
        return buffer.getLong(position + PRODUCER_ID);
    }

    /// Whether the batch comes from an idempotent or transactional producer.
    public boolean hasProducerId() {
        return producerId() != NO_PRODUCER_ID;
    }

    public short producerEpoch() {
        return buffer.getShort(position + PRODUCER_EPOCH);
    }

    public int baseSequence() {
        return buffer.getInt(position + BASE_SEQUENCE);
    }

    /// Returns the last record's sequence number, or -1 if none. Sequence numbers wrap from 2^31 - 1 to 0.
    public int lastSequence() {
        var base = baseSequence();
        return base == NO_SEQUENCE ? NO_SEQUENCE : (base + lastOffsetDelta()) & Integer.MAX_VALUE;
    }

    public int recordCount() {
        return buffer.getInt(position + RECORD_COUNT);
    }

    /// Returns the raw codec id, which may be invalid.
    public int codecId() {
        return attributes() & CODEC_BITS;
    }

    /// @throws MalformedRecordException if the codec id is unknown
    public Compression compression() {
        return Compression.of(codecId());
    }

    public boolean isCompressed() {
        return codecId() != 0;
    }

    public TimestampType timestampType() {
        return (attributes() & LOG_APPEND_TIME_BIT) == 0 ? TimestampType.CREATE_TIME : TimestampType.LOG_APPEND_TIME;
    }

    public boolean isTransactional() {
        return (attributes() & TRANSACTIONAL_BIT) != 0;
    }

    /// Whether the batch contains control records, such as transaction markers, rather than producer data.
    public boolean isControl() {
        return (attributes() & CONTROL_BIT) != 0;
    }

    /// Whether the base timestamp is a delete horizon, after which compaction may remove tombstones and markers.
    public boolean hasDeleteHorizon() {
        return (attributes() & DELETE_HORIZON_BIT) != 0;
    }

    public boolean isValidCrc() {
        return crc() == computeCrc();
    }

    /// Returns an iterator over the records, decompressing them if necessary.
    public RecordIterator records() {
        return RecordIterator.of(this);
    }

    /// Returns the batch's bytes, as an unretained slice of the buffer.
    public ByteBuf slice() {
        return buffer.slice(position, sizeInBytes());
    }

    /// Sets the offset of the first record. The checksum stays valid.
    public void setBaseOffset(long baseOffset) {
        buffer.setLong(position + BASE_OFFSET, baseOffset);
    }

    /// Sets the partition leader epoch. The checksum stays valid.
    public void setLeaderEpoch(int leaderEpoch) {
        buffer.setInt(position + LEADER_EPOCH, leaderEpoch);
    }

    /// Sets the log append time as the timestamp of all records, and recomputes the checksum.
    public void setLogAppendTime(long timestamp) {
        buffer.setShort(position + ATTRIBUTES, attributes() | LOG_APPEND_TIME_BIT);
        setMaxTimestamp(timestamp);
    }

    /// Sets the largest timestamp, and recomputes the checksum.
    public void setMaxTimestamp(long timestamp) {
        buffer.setLong(position + MAX_TIMESTAMP, timestamp);
        buffer.setInt(position + CRC, (int) computeCrc());
    }

    /// Sets the codec and the batch's new size, and recomputes the checksum.
    void setEncoding(Compression codec, int sizeInBytes) {
        buffer.setShort(position + ATTRIBUTES, (attributes() & ~CODEC_BITS) | codec.id());
        buffer.setInt(position + LENGTH, sizeInBytes - LOG_OVERHEAD);
        buffer.setInt(position + CRC, (int) computeCrc());
    }

    /// Returns the stored, possibly compressed records as a slice of the buffer, which is not retained.
    ByteBuf payload() {
        return buffer.slice(position + HEADER_SIZE, sizeInBytes() - HEADER_SIZE);
    }

    @Override
    public String toString() {
        return "RecordBatch[offsets %s to %s, epoch %s, %s bytes, %s records, producer %s/%s, sequence %s, attributes %s]"
                .formatted(
                        baseOffset(),
                        lastOffset(),
                        partitionLeaderEpoch(),
                        sizeInBytes(),
                        recordCount(),
                        producerId(),
                        producerEpoch(),
                        baseSequence(),
                        Integer.toHexString(attributes()));
    }

    private long computeCrc() {
        return Crc32C.compute(buffer, position + ATTRIBUTES, sizeInBytes() - ATTRIBUTES);
    }
}
