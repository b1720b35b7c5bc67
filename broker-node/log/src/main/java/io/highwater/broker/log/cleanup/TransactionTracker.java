package io.highwater.broker.log.cleanup;

import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.producer.TransactionMarker;
import io.highwater.broker.protocol.record.RecordBatch;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Tracks transactions batch by batch in log order, to identify aborted records and markers that have no records left.
///
/// A marker must outlive the last record of its transaction. Without the marker, a consumer would treat an aborted
/// record as committed, or wait forever. Thread-safety: none.
final class TransactionTracker {
    private final List<AbortedTransaction> aborted;
    private final Map<Long, Aborting> aborting = new HashMap<>();
    private final Set<Long> committing = new HashSet<>();
    private int next;
    private @Nullable AbortedTransaction stillIndexed;

    /// An aborted transaction that is open at the current position of the scan.
    private static final class Aborting {
        private final AbortedTransaction transaction;
        private boolean hasRecords;

        private Aborting(AbortedTransaction transaction) {
            this.transaction = transaction;
        }
    }

    /// @param aborted all aborted transactions that overlap the scanned range, sorted by first offset
    TransactionTracker(List<AbortedTransaction> aborted) {
        this.aborted = aborted;
    }

    /// Whether the batch contains aborted records, or is a marker whose transaction has no records left.
    boolean isDiscardable(RecordBatch batch) {
        stillIndexed = null;
        while (next < aborted.size() && aborted.get(next).firstOffset() <= batch.lastOffset()) {
            var begun = aborted.get(next++);
            aborting.putIfAbsent(begun.producerId(), new Aborting(begun));
        }
        return batch.isControl() ? isObsolete(batch) : batch.isTransactional() && isAborted(batch.producerId());
    }

    private boolean isAborted(long producerId) {
        var known = aborting.get(producerId);
        if (known == null) {
            committing.add(producerId);
            return false;
        }
        known.hasRecords = true;
        return true;
    }

    private boolean isObsolete(RecordBatch batch) {
        if (batch.recordCount() == 0) {
            return true;
        }
        var marker = TransactionMarker.of(batch).orElse(null);
        if (marker == null) {
            return false;
        }
        if (marker.commits()) {
            return !committing.remove(batch.producerId());
        }
        var known = aborting.remove(batch.producerId());
        if (known != null && known.hasRecords) {
            stillIndexed = known.transaction;
            return false;
        }
        return true;
    }

    /// Returns the transaction that the last batch aborts if it still has records, or null. The new segment's
    /// transaction index must include it.
    @Nullable
    AbortedTransaction stillIndexed() {
        return stillIndexed;
    }
}
