package io.highwater.broker.log.producer;

import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.segment.LogSegment;

/// A transaction with records in this log that a marker has just completed.
///
/// @param firstOffset the offset of the transaction's first record
/// @param lastOffset the offset of the marker
/// @param lastStableOffset the first offset of the oldest open transaction, or the offset after the marker if none
/// @param committed false if the transaction was aborted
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
