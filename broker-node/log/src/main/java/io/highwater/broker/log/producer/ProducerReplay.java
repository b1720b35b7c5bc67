package io.highwater.broker.log.producer;

import io.highwater.broker.log.segment.LogSegments;
import io.highwater.broker.protocol.record.RecordBatch;
import java.util.Optional;

/// Updates the producer state from batches that are already in the log.
public record ProducerReplay(ProducerStateManager producers) {
    /// A callback for each transaction that a replayed marker completes.
    @FunctionalInterface
    public interface Listener {
        Listener NONE = _ -> {};

        /// Called for each marker that ends a transaction with data.
        void ended(CompletedTransaction transaction);
    }

    /// Applies all batches from the one that contains `fromOffset` up to `end`, exclusive.
    public void replay(LogSegments segments, long fromOffset, long end, Listener listener) {
        for (var i = segments.floor(fromOffset);
                i < segments.count() && segments.get(i).baseOffset() < end;
                i++) {
            var segment = segments.get(i);
            segment.forEachFrom(fromOffset, (batch, position) -> {
                if (batch.baseOffset() >= end) {
                    return;
                }
                if (!batch.isControl() || !batch.hasProducerId()) {
                    note(batch, batch.maxTimestamp());
                    return;
                }
                var whole = segment.batches().readBatch(position, batch.sizeInBytes());
                try {
                    note(new RecordBatch(whole, 0), batch.maxTimestamp()).ifPresent(listener::ended);
                } finally {
                    whole.release();
                }
            });
        }
    }

    /// Applies one batch to the producer state. The header is sufficient unless it is a control batch.
    ///
    /// @param activeMs the time of the producer's last activity
    /// @return the transaction that the batch ended, if any
    public Optional<CompletedTransaction> note(RecordBatch batch, long activeMs) {
        if (!batch.hasProducerId()) {
            return Optional.empty();
        }
        if (batch.isControl()) {
            if (batch.recordCount() == 0) {
                // Compaction removed the marker but kept the header, which has the producer's epoch.
                producers.epochSeen(batch.producerId(), batch.producerEpoch(), activeMs);
            }
            return TransactionMarker.of(batch).flatMap(marker -> {
                var ended = producers.markerAppended(
                        batch.producerId(), batch.producerEpoch(), marker, batch.lastOffset(), activeMs);
                producers.markerAt(batch.producerId(), batch.maxTimestamp());
                return ended;
            });
        }
        producers.dataAppended(
                batch.producerId(),
                batch.producerEpoch(),
                batch.lastSequence(),
                batch.lastOffset(),
                batch.lastOffsetDelta(),
                batch.maxTimestamp(),
                batch.isTransactional(),
                activeMs);
        return Optional.empty();
    }
}
