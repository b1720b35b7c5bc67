package io.highwater.broker.log;

import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.producer.RemoteLogAuxState;
import io.highwater.broker.log.segment.FileRecords;
import java.util.List;

/// A range of batches in one sealed segment to upload to the object store, with the metadata that readers need.
///
/// @param endOffset the base offset of the next range
/// @param lastEpoch the leader epoch of the last record
/// @param lastAppendMs when the segment was last written
/// @param records a retained slice of the segment file, which the caller must release
/// @param aborted every aborted transaction with records in the range, wherever its marker is
/// @param auxState the state for a replica whose local log starts at `endOffset`
public record SegmentRange(
        long baseOffset,
        long endOffset,
        int lastEpoch,
        long lastAppendMs,
        FileRecords records,
        List<AbortedTransaction> aborted,
        RemoteLogAuxState auxState) {}
