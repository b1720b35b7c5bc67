package io.highwater.broker.log.cleanup;

import io.highwater.broker.log.segment.BatchScanner;
import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads segments sequentially in large chunks, and exposes whole batches with valid checksums in the read buffer. One
/// buffer serves all segments of a compaction; it grows only for a larger batch whose checksum is valid.
///
/// Thread-safety: none.
final class BatchReader implements AutoCloseable {
    private final CompactionObserver observer;
    private ByteBuf buffer;
    private @Nullable LogFile file;
    private int end;
    private int bufferStart;
    private int position;
    private int nextPosition;

    BatchReader(int bufferBytes, CompactionObserver observer) {
        this.observer = observer;
        this.buffer = Unpooled.directBuffer(bufferBytes, bufferBytes);
    }

    /// Starts reading the first `size` bytes of a file.
    void open(LogFile next, int size) {
        file = next;
        end = size;
        buffer.clear();
        bufferStart = 0;
        position = 0;
        nextPosition = 0;
    }

    /// Advances to the next batch, or returns false at the end.
    ///
    /// @throws CorruptBatchException if the bytes are not a valid batch
    boolean advance() {
        position = nextPosition;
        if (position == end) {
            return false;
        }
        require(Math.min(end - position, RecordBatch.HEADER_SIZE));
        var size = checkedSize();
        require(size);
        nextPosition = position + size;
        if (!batch().isValidCrc()) {
            throw corrupt("the checksum of the batch at offset %s is wrong".formatted(batch().baseOffset()));
        }
        return true;
    }

    private int checkedSize() {
        if (end - position < RecordBatch.HEADER_SIZE) {
            throw corrupt("%s bytes are too few for a header".formatted(end - position));
        }
        var batch = batch();
        var size = batch.sizeInBytes();
        if (size < RecordBatch.HEADER_SIZE || size > end - position) {
            throw corrupt("size %s, but %s bytes are left".formatted(size, end - position));
        }
        if (batch.magic() != RecordBatch.MAGIC) {
            throw corrupt("magic %s, expected %s".formatted(batch.magic(), RecordBatch.MAGIC));
        }
        return size;
    }

    /// Ensures that the buffer contains `size` bytes from the current position.
    private void require(int size) {
        if (position + size <= bufferStart + buffer.writerIndex()) {
            return;
        }
        if (size > buffer.capacity()) {
            grow(size);
        }
        var start = position - bufferStart;
        var kept = buffer.writerIndex() - start;
        buffer.setBytes(0, buffer, start, kept).setIndex(0, kept);
        bufferStart = position;
        var read = file().read(buffer, (long) position + kept, Math.min(end - position, buffer.capacity()) - kept);
        observer.read(read);
        if (buffer.writerIndex() < size) {
            throw corrupt("the file ends within the batch");
        }
    }

    /// Enlarges the buffer. Verifies the batch's CRC in chunks first, so that a corrupt length allocates no memory.
    private void grow(int size) {
        try (var scanner = new BatchScanner(file(), position, end, BatchScanner.LONG_WALK)) {
            if (scanner.advance() != BatchScanner.Step.BATCH || !scanner.isValidCrc()) {
                throw corrupt("a batch of %s bytes has a wrong checksum".formatted(size));
            }
        }
        var larger = Unpooled.directBuffer(size, size);
        larger.writeBytes(buffer, 0, buffer.writerIndex());
        buffer.release();
        buffer = larger;
    }

    private LogFile file() {
        return Objects.requireNonNull(file, "no segment was opened");
    }

    private CorruptBatchException corrupt(String reason) {
        return new CorruptBatchException(file().path(), position, reason);
    }

    /// Returns the complete current batch, which is valid until the next [#advance].
    RecordBatch batch() {
        return new RecordBatch(buffer, position - bufferStart);
    }

    /// Creates the exception for a current batch whose records are unreadable.
    CorruptBatchException corrupt(RuntimeException cause) {
        return corrupt("the records cannot be read: " + cause.getMessage());
    }

    @Override
    public void close() {
        buffer.release();
    }
}
