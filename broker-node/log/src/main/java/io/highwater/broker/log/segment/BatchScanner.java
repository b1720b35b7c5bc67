package io.highwater.broker.log.segment;

import static io.highwater.broker.protocol.record.RecordBatch.HEADER_SIZE;

import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Optional;
import java.util.zip.CRC32C;

/// Scans the batches of a file by their headers, with a read-ahead window.
///
/// Every length is validated: a batch must fit into the file. The checksum is verified only on request, one window at a
/// time, so a corrupt length causes no large allocation.
public final class BatchScanner implements AutoCloseable {
    /// The read-ahead in bytes for long scans, such as recovery.
    public static final int LONG_WALK = 256 * 1024;
    /// The read-ahead in bytes for short scans, such as a lookup between two index entries.
    public static final int SHORT_WALK = 2 * HEADER_SIZE;

    private static final int SMALL = 16 * 1024;
    private static final int ATTRIBUTES_POSITION = 21;

    private final LogFile file;
    private final long end;
    private final ByteBuf window;
    private final CRC32C checksum = new CRC32C();
    private long windowStart;
    private long position;
    private long next;
    private RecordBatch batch;
    /// The description of the corruption at the current position; empty if there is none.
    private String fault = "";

    /// Creates a scanner from `position`, which must be the start of a batch, to `end`, exclusive.
    public BatchScanner(LogFile file, long position, long end, int windowSize) {
        this.file = file;
        this.end = end;
        this.next = position;
        this.position = position;
        var capacity = (int) Math.max(SHORT_WALK, Math.min(windowSize, end - position));
        // Allocating a small direct buffer costs more than the copy that it saves.
        this.window =
                capacity <= SMALL ? Unpooled.buffer(capacity, capacity) : Unpooled.directBuffer(capacity, capacity);
        this.batch = new RecordBatch(window, 0);
        this.windowStart = position;
    }

    /// The result of advancing the scanner.
    public enum Step {
        /// A batch was found; see [#batch].
        BATCH,
        /// The scan has reached exactly the end of the range.
        END,
        /// The bytes cannot be the start of a batch; see [#damage].
        DAMAGED
    }

    /// The position and the cause of corruption that a scan has found.
    ///
    /// @param position the first byte that is not part of a valid batch
    /// @param reason a description of the corruption, for the operator
    public record Damage(int position, String reason) {}

    /// Advances to the next batch.
    public Step advance() {
        position = next;
        if (position == end) {
            return Step.END;
        }
        if (end - position < HEADER_SIZE) {
            return damaged("%s bytes are too few for a header".formatted(end - position));
        }
        if (!showHeader()) {
            return damaged("the file ends before position %s".formatted(end));
        }
        return judgeHeader();
    }

    /// Advances to the next batch, or returns false at the end of the range.
    ///
    /// @throws CorruptBatchException if the bytes cannot be the start of a batch
    public boolean advanceOrFail() {
        var step = advance();
        if (step == Step.DAMAGED) {
            throw new CorruptBatchException(file.path(), position, fault);
        }
        return step == Step.BATCH;
    }

    /// @throws CorruptBatchException unless the current batch has a valid CRC and is within the offset range
    public void requireValid(long fromOffset, long endOffset) {
        if (!isValidCrc() || batch().baseOffset() < fromOffset || batch().nextOffset() > endOffset) {
            throw new CorruptBatchException(file.path(), position, "its checksum or its offset is wrong");
        }
    }

    private Step judgeHeader() {
        var size = (long) batch.sizeInBytes();
        if (size < HEADER_SIZE || size > end - position) {
            return damaged("size %s, but %s bytes are left".formatted(size, end - position));
        }
        if (batch.magic() != RecordBatch.MAGIC) {
            return damaged("magic %s, expected %s".formatted(batch.magic(), RecordBatch.MAGIC));
        }
        if (batch.lastOffsetDelta() < 0 || batch.baseOffset() < 0) {
            return damaged("offsets %s + %s".formatted(batch.baseOffset(), batch.lastOffsetDelta()));
        }
        next = position + size;
        return Step.BATCH;
    }

    private Step damaged(String reason) {
        fault = reason;
        return Step.DAMAGED;
    }

    public boolean isValidCrc() {
        var expected = batch.crc();
        checksum.reset();
        var from = position + ATTRIBUTES_POSITION;
        while (from < next) {
            if (from < windowStart || from >= windowStart + window.writerIndex()) {
                fill(from);
            }
            var offset = (int) (from - windowStart);
            var count = (int) Math.min(next - from, window.writerIndex() - offset);
            if (count <= 0) {
                return false;
            }
            checksum.update(window.internalNioBuffer(offset, count));
            from += count;
        }
        return showHeader() && checksum.getValue() == expected;
    }

    /// Points the view at the current batch's header, reading it if necessary. Returns false if the file is too
    /// short.
    private boolean showHeader() {
        if (position < windowStart || position + HEADER_SIZE > windowStart + window.writerIndex()) {
            fill(position);
        }
        batch = new RecordBatch(window, (int) (position - windowStart));
        return position + HEADER_SIZE <= windowStart + window.writerIndex();
    }

    private void fill(long from) {
        window.clear();
        windowStart = from;
        file.read(window, from, (int) Math.min(window.capacity(), end - from));
    }

    /// Returns a view of the current batch's header, valid until the scanner advances. The batch's records may be
    /// outside the view's buffer.
    public RecordBatch batch() {
        return batch;
    }

    /// Returns the file position of the current batch.
    public int position() {
        return (int) position;
    }

    /// Returns the file position of the next batch.
    public int nextPosition() {
        return (int) next;
    }

    /// Returns the corruption that ended the scan; empty unless [#advance] has returned [Step#DAMAGED].
    public Optional<Damage> damage() {
        return fault.isEmpty() ? Optional.empty() : Optional.of(new Damage(position(), fault));
    }

    /// Reads the complete current batch into a new buffer, which the caller must release.
    public ByteBuf readBatch() {
        var size = (int) (next - position);
        var buffer = Unpooled.directBuffer(size, size);
        if (file.read(buffer, position, size) < size) {
            buffer.release();
            throw new CorruptBatchException(file.path(), position, "the file ends within the batch");
        }
        return buffer;
    }

    @Override
    public void close() {
        window.release();
    }
}
