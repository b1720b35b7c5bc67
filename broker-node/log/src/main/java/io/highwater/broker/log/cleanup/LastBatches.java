package io.highwater.broker.log.cleanup;

import io.highwater.broker.log.producer.ProducerState;
import io.highwater.broker.log.producer.ProducerStateManager;
import io.highwater.broker.protocol.record.RecordBatch;
import io.netty.util.collection.LongObjectHashMap;

/// The batches that hold the last known sequence number or epoch of an active producer. Compaction retains them, even
/// if empty, because a restart without a snapshot would otherwise lose the producer's state.
///
/// A producer's last batch may not be durable yet. If a crash loses it, the producer can continue only if the preceding
/// batch still exists, so that batch is retained too. Thread-safety: none; handed to another thread once.
final class LastBatches {
    private final LongObjectHashMap<Last> byProducer = new LongObjectHashMap<>();
    private final long end;

    /// The latest offsets and the epoch of one producer.
    private static final class Last {
        private final long newestOffset;
        private final short epoch;
        private long newestDirtyOffset = ProducerState.NO_OFFSET;

        /// @param newestOffset the last data offset, or [ProducerState#NO_OFFSET] if only a marker is left
        private Last(long newestOffset, short epoch) {
            this.newestOffset = newestOffset;
            this.epoch = epoch;
        }
    }

    /// @param end the offset at which compaction ends; all records before it are durable
    LastBatches(ProducerStateManager producers, long end) {
        this.end = end;
        producers.forEach(state -> byProducer.put(state.producerId(), new Last(state.lastOffset(), state.epoch())));
    }

    /// Records a data batch during the first pass.
    void note(RecordBatch batch) {
        var last = batch.hasProducerId() ? byProducer.get(batch.producerId()) : null;
        if (last != null) {
            last.newestDirtyOffset = batch.lastOffset();
        }
    }

    /// Whether compaction must retain the batch.
    boolean contain(RecordBatch batch) {
        var last = batch.hasProducerId() ? byProducer.get(batch.producerId()) : null;
        if (last == null) {
            return false;
        }
        if (last.newestOffset == ProducerState.NO_OFFSET) {
            return batch.isControl() && batch.producerEpoch() == last.epoch;
        }
        if (last.newestOffset < end) {
            return batch.lastOffset() == last.newestOffset;
        }
        // If the producer has no batch in the dirty part, its last durable batch is unknown. Retain all its data
        // batches, of which the clean part has few.
        return last.newestDirtyOffset == ProducerState.NO_OFFSET
                ? !batch.isControl()
                : batch.lastOffset() == last.newestDirtyOffset;
    }
}
