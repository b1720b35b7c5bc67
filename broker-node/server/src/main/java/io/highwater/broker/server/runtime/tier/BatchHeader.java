package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.log.segment.BatchScanner;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.protocol.record.RecordBatch;
import java.util.Optional;

/// The header fields that distinguish two batches at the same offset.
record BatchHeader(long baseOffset, long nextOffset, int leaderEpoch, long crc, int recordCount, int sizeInBytes) {
    static BatchHeader of(RecordBatch batch) {
        return new BatchHeader(
                batch.baseOffset(),
                batch.nextOffset(),
                batch.partitionLeaderEpoch(),
                batch.crc(),
                batch.recordCount(),
                batch.sizeInBytes());
    }

    /// Returns the first batch's header, and releases the records. Empty if compaction has removed records at
    /// `offset`: replicas compacted independently before the topic was tiered, so their batches differ.
    static Optional<BatchHeader> at(long offset, FileRecords records) {
        try (BatchScanner walk = records.scan(RecordBatch.HEADER_SIZE)) {
            return walk.advanceOrFail()
                    ? Optional.of(of(walk.batch()))
                            .filter(batch -> batch.baseOffset <= offset
                                    && batch.recordCount == batch.nextOffset - batch.baseOffset)
                    : Optional.empty();
        } finally {
            records.release();
        }
    }
}
