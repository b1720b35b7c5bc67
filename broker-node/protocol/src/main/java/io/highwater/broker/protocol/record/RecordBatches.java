package io.highwater.broker.protocol.record;

import io.netty.buffer.ByteBuf;
import java.util.Iterator;
import java.util.NoSuchElementException;

/// Iterates over the batches between a buffer's reader index and writer index. An incomplete last batch, which a
/// size-limited fetch may leave, is skipped; [#validBytes()] returns where it begins.
///
/// Only the lengths are read: neither checksums nor records are verified.
public final class RecordBatches implements Iterable<RecordBatch> {
    private final ByteBuf buffer;

    private RecordBatches(ByteBuf buffer) {
        this.buffer = buffer;
    }

    /// Creates a view that neither retains the buffer nor changes its indexes.
    public static RecordBatches of(ByteBuf buffer) {
        return new RecordBatches(buffer);
    }

    /// Returns the total size of the complete batches, starting at the reader index.
    public int validBytes() {
        var end = buffer.readerIndex();
        for (var batch : this) {
            end = batch.position() + batch.sizeInBytes();
        }
        return end - buffer.readerIndex();
    }

    @Override
    public BatchIterator iterator() {
        return new BatchIterator(buffer);
    }

    /// Iterates over the batches, allocating one view per batch.
    ///
    /// Throws [MalformedRecordException] for a batch whose length is smaller than a header.
    public static final class BatchIterator implements Iterator<RecordBatch> {
        private final ByteBuf buffer;
        private int position;

        private BatchIterator(ByteBuf buffer) {
            this.buffer = buffer;
            this.position = buffer.readerIndex();
        }

        @Override
        public boolean hasNext() {
            var available = buffer.writerIndex() - position;
            return available >= RecordBatch.LOG_OVERHEAD && available - RecordBatch.LOG_OVERHEAD >= length();
        }

        @Override
        public RecordBatch next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            var batch = new RecordBatch(buffer, position);
            position += batch.sizeInBytes();
            return batch;
        }

        private int length() {
            var length = buffer.getInt(position + RecordBatch.LENGTH);
            if (length < RecordBatch.HEADER_SIZE - RecordBatch.LOG_OVERHEAD) {
                throw new MalformedRecordException(
                        "The batch at position %s has length %s, less than a header".formatted(position, length));
            }
            return length;
        }
    }
}
