package io.highwater.broker.protocol.record;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.BitSet;

/// Rewrites a batch with only the records that compaction retains.
///
/// Base offset, last offset, producer, sequence and leader epoch remain those of the original, so that neither offsets
/// nor sequence numbers shift. The count and the largest timestamp are those of the retained records. Records are first
/// marked, and then streamed from the original.
///
/// Thread-safety: none; one instance is reused for successive batches.
public final class CompactedBatch {
    private static final int BEFORE_TIMESTAMP = 1;

    private static final int PIECE = 16 * 1024;

    private final BitSet kept = new BitSet();
    /// The buffer for bytes that are about to be compressed.
    private final ByteBuf piece = Unpooled.buffer(2 * PIECE);

    private int count;
    private long maxTimestampDelta;

    /// Resets the selection of records for the next batch.
    public void clear() {
        kept.clear();
        count = 0;
        maxTimestampDelta = Long.MIN_VALUE;
    }

    /// Returns the number of records retained so far.
    public int recordCount() {
        return count;
    }

    /// Retains the original batch's record at the cursor's position.
    public void keep(RecordCursor walk) {
        kept.set(walk.index());
        count++;
        maxTimestampDelta = Math.max(maxTimestampDelta, walk.timestampDelta());
    }

    /// Appends a batch with the retained records, of which there must be at least one, and the original base
    /// timestamp.
    public void write(RecordBatch original, ByteBuf out) {
        write(original, original.attributes(), original.baseTimestamp(), out);
    }

    /// Appends a batch with the retained records, of which there must be at least one, and a delete horizon.
    ///
    /// @param deleteHorizonMs the time after which its tombstones and markers may be removed
    public void write(RecordBatch original, long deleteHorizonMs, ByteBuf out) {
        write(original, original.attributes() | RecordBatch.DELETE_HORIZON_BIT, deleteHorizonMs, out);
    }

    private void write(RecordBatch original, int attributes, long baseTimestamp, ByteBuf out) {
        var start = header(original, out);
        out.setShort(start + RecordBatch.ATTRIBUTES, attributes);
        out.setLong(start + RecordBatch.BASE_TIMESTAMP, baseTimestamp);
        out.setLong(start + RecordBatch.MAX_TIMESTAMP, maxTimestamp(original));
        out.setInt(start + RecordBatch.RECORD_COUNT, count);
        var codec = original.compression();
        try (var walk = RecordCursor.of(original);
                var compressing = Codecs.compressing(codec, codec.defaultLevel(), new ByteBufOutputStream(out))) {
            copyKept(walk, original.baseTimestamp() - baseTimestamp, compressing);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        close(start, out);
    }

    private void copyKept(RecordCursor walk, long shiftMs, OutputStream out) {
        RecordCursor.Sink sink = (bytes, position, size) -> copy(bytes, position, size, out);
        piece.clear();
        while (walk.enter()) {
            if (kept.get(walk.index())) {
                var delta = walk.timestampDelta() + shiftMs;
                Varint.writeInt(piece, BEFORE_TIMESTAMP + Varint.sizeOfLong(delta) + walk.rest());
                piece.writeByte(0);
                Varint.writeLong(piece, delta);
                walk.transfer(walk.rest(), sink);
            } else {
                walk.skip(walk.rest());
            }
        }
        drain(out);
    }

    private void copy(ByteBuffer bytes, int position, int size, OutputStream out) {
        for (var done = 0; done < size; done += PIECE) {
            piece.writeBytes(bytes.slice(position + done, Math.min(PIECE, size - done)));
            if (piece.readableBytes() >= PIECE) {
                drain(out);
            }
        }
    }

    private void drain(OutputStream out) {
        try {
            piece.readBytes(out, piece.readableBytes()).clear();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long maxTimestamp(RecordBatch original) {
        return original.timestampType() == TimestampType.LOG_APPEND_TIME
                ? original.maxTimestamp()
                : original.baseTimestamp() + maxTimestampDelta;
    }

    /// Appends only the header, for a batch that must be preserved although it has no records left.
    public static void writeEmpty(RecordBatch original, ByteBuf out) {
        var start = header(original, out);
        var attributes = original.attributes() & ~(RecordBatch.CODEC_BITS | RecordBatch.DELETE_HORIZON_BIT);
        out.setShort(start + RecordBatch.ATTRIBUTES, attributes);
        out.setLong(start + RecordBatch.BASE_TIMESTAMP, RecordBatch.NO_TIMESTAMP);
        out.setInt(start + RecordBatch.RECORD_COUNT, 0);
        close(start, out);
    }

    private static int header(RecordBatch original, ByteBuf out) {
        var start = out.writerIndex();
        out.writeBytes(original.buffer(), original.position(), RecordBatch.HEADER_SIZE);
        return start;
    }

    private static void close(int start, ByteBuf out) {
        var size = out.writerIndex() - start;
        out.setInt(start + RecordBatch.LENGTH, size - RecordBatch.LOG_OVERHEAD);
        var checked = size - RecordBatch.ATTRIBUTES;
        out.setInt(start + RecordBatch.CRC, (int) Crc32C.compute(out, start + RecordBatch.ATTRIBUTES, checked));
    }
}
