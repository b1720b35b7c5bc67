package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.log.OffsetAndTimestamp;
import io.highwater.broker.log.segment.BatchPosition;
import io.highwater.broker.log.segment.BatchScanner;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.server.runtime.partition.RemoteTier.Read;
import io.netty.buffer.ByteBuf;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// Downloaded blocks of a remote segment, held as one reference to a local file. Thread-safety: immutable.
///
/// @param positions a sparse index from base offset to file position; the first batch has the key `Long.MIN_VALUE`
record Chunk(RemoteIndex blocks, FileRecords records, NavigableMap<Long, Integer> positions) implements AutoCloseable {
    private static final int WINDOW_BYTES = 8 * 1024;

    /// Indexes the downloaded records, and returns a chunk with its own reference to the file. Blocking.
    static Chunk of(RemoteIndex blocks, FileRecords records) {
        var positions = new TreeMap<>(Map.of(Long.MIN_VALUE, 0));
        if (blocks.largestBlock() <= RemoteIndex.BLOCK_BYTES) {
            blocks.entries().forEach(block -> positions.put(block.baseOffset(), block.position() - blocks.position()));
        } else {
            try (BatchScanner walk = records.scan(WINDOW_BYTES)) {
                while (walk.advanceOrFail()) {
                    if (walk.position() - positions.lastEntry().getValue() >= RemoteIndex.BLOCK_BYTES) {
                        positions.put(walk.batch().baseOffset(), walk.position());
                    }
                }
            }
        }
        return new Chunk(blocks, records, positions).share();
    }

    /// Returns a copy with its own reference to the file.
    Chunk share() {
        return new Chunk(blocks, records.between(0, records.sizeInBytes()), positions);
    }

    /// Reads from this chunk; see [RemoteTier#read].
    Read read(long offset, int maxBytes, long upper) {
        Optional<BatchPosition> first = find(offset);
        if (first.isEmpty()) {
            return new Read.Hole(blocks.endOffset());
        }
        int from = first.get().position();
        int end = find(upper).map(BatchPosition::position).orElse(records.sizeInBytes());
        int size = Math.min(end - from, Math.max(maxBytes, first.get().size()));
        if (size <= 0) {
            return new Read.Pending();
        }
        FileRecords found = records.between(from, from + size);
        boolean hasMore = from + size < end || blocks.endOffset() < upper;
        return new Read.Found(hasMore ? found.withMore() : found, blocks.abortedBetween(offset, upper));
    }

    /// Finds the batch that contains `offset`, or else the next one.
    private Optional<BatchPosition> find(long offset) {
        if (offset >= blocks.endOffset()) {
            return Optional.empty();
        }
        FileRecords rest = records.between(
                Objects.requireNonNull(positions.floorEntry(offset)).getValue(), records.sizeInBytes());
        try (BatchScanner walk = rest.scan(WINDOW_BYTES)) {
            while (walk.advanceOrFail()) {
                if (walk.batch().lastOffset() >= offset) {
                    return Optional.of(new BatchPosition(
                            walk.position(),
                            walk.batch().sizeInBytes(),
                            walk.batch().baseOffset()));
                }
            }
            return Optional.empty();
        } finally {
            rest.release();
        }
    }

    /// Finds the first record at or after `fromOffset` with a timestamp at or after `timestamp`. Blocking.
    Optional<OffsetAndTimestamp> search(long timestamp, long fromOffset) {
        Optional<OffsetAndTimestamp> found = Optional.empty();
        try (BatchScanner walk = records.scan(WINDOW_BYTES)) {
            while (found.isEmpty() && walk.advanceOrFail()) {
                if (walk.batch().lastOffset() >= fromOffset && newestRecord(walk.batch()) >= timestamp) {
                    ByteBuf whole = walk.readBatch();
                    found = OffsetAndTimestamp.firstIn(new RecordBatch(whole, 0), timestamp, fromOffset);
                    whole.release();
                }
            }
        }
        return found;
    }

    /// Returns the largest timestamp in the batches that start at or after `fromOffset`. Blocking.
    long maxTimestamp(long fromOffset) {
        long max = RecordBatch.NO_TIMESTAMP;
        try (BatchScanner walk = records.scan(WINDOW_BYTES)) {
            while (walk.advanceOrFail()) {
                max = walk.batch().baseOffset() < fromOffset ? max : Math.max(max, newestRecord(walk.batch()));
            }
        }
        return max;
    }

    /// Returns a batch's largest timestamp; none for an empty batch, which an earlier compaction may have left.
    static long newestRecord(RecordBatch batch) {
        return batch.recordCount() == 0 ? RecordBatch.NO_TIMESTAMP : batch.maxTimestamp();
    }

    @Override
    public void close() {
        records.release();
    }
}
