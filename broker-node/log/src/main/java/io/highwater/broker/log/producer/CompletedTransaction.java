package io.highwater.broker.log.producer;

import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.segment.LogSegment;

/// A transaction with records in this log that a marker has just ended.
///
/// @param producerId       whose transaction it was
/// @param firstOffset      offset of its first record
/// @param lastOffset       offset of the marker
/// @param lastStableOffset where the oldest transaction begins that is still open, one past the marker if there is none
/// @param committed        false when it was aborted
public record CompletedTransaction(
        long producerId, long firstOffset, long lastOffset, long lastStableOffset, boolean committed) {
    /// Adds an aborted transaction to the index of the segment that holds the marker.
    public void indexIn(LogSegment segment) {
        if (!committed) {
            segment.transactionIndex()
                    .append(new AbortedTransaction(producerId, firstOffset, lastOffset, lastStableOffset));
        }
    }
}
