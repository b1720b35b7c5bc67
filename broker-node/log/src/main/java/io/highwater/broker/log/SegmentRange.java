package io.highwater.broker.log;

import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.producer.RemoteLogAuxState;
import io.highwater.broker.log.segment.FileRecords;
import java.util.List;

/// Batches of one closed segment on their way to the object store, with all that their readers need.
///
/// @param endOffset    where the next range begins
/// @param lastEpoch    the leader epoch of its last record
/// @param lastAppendMs when its segment was last written
/// @param records      a share of the file, which the receiver gives back
/// @param aborted      every aborted transaction with records in the range, wherever its marker is
/// @param auxState   for a replica that begins at `endOffset`
public record SegmentRange(
        long baseOffset,
        long endOffset,
        int lastEpoch,
        long lastAppendMs,
        FileRecords records,
        List<AbortedTransaction> aborted,
        RemoteLogAuxState auxState) {}
