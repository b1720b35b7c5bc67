package io.highwater.broker.log.producer;

import io.netty.buffer.ByteBuf;
import java.util.Optional;

/// The state of one idempotent producer in this log: its epoch, and its last five batches in a ring buffer.
///
/// A client has at most five requests in flight, and may retry any of them. Thread-safety: none.
public final class ProducerState {
    /// The number of recent batches retained per producer.
    public static final int BATCHES = 5;
    public static final int NO_SEQUENCE = -1;
    public static final short NO_EPOCH = -1;
    public static final long NO_OFFSET = -1;

    private final long producerId;
    private final int[] lastSequences = new int[BATCHES];
    private final long[] lastOffsets = new long[BATCHES];
    private final int[] offsetDeltas = new int[BATCHES];
    private final long[] timestamps = new long[BATCHES];
    private short epoch = NO_EPOCH;
    private int next;
    private int count;
    private long lastTimestampMs = -1;

    /// The timestamp of the producer's last transaction marker, or -1 once a batch has followed it.
    private long markerTimestampMs = -1;

    private int coordinatorEpoch = -1;
    private long currentTxnFirstOffset = NO_OFFSET;

    ProducerState(long producerId) {
        this.producerId = producerId;
    }

    /// Checks the sequence of a batch that a client wants to append.
    SequenceCheck check(short batchEpoch, int baseSequence, int lastSequence) {
        if (batchEpoch < epoch) {
            return SequenceCheck.FENCED;
        }
        if (batchEpoch > epoch) {
            return epoch == NO_EPOCH || baseSequence == 0 ? SequenceCheck.NEXT : SequenceCheck.OUT_OF_ORDER;
        }
        if (duplicateSlot(batchEpoch, baseSequence, lastSequence) >= 0) {
            return SequenceCheck.DUPLICATE;
        }
        return baseSequence == sequenceAfter(lastSequence()) ? SequenceCheck.NEXT : SequenceCheck.OUT_OF_ORDER;
    }

    /// Returns the slot of the batch with exactly this epoch and these sequence numbers, or -1.
    int duplicateSlot(short batchEpoch, int baseSequence, int lastSequence) {
        if (batchEpoch != epoch) {
            return -1;
        }
        for (var age = 1; age <= count; age++) {
            var slot = (next + BATCHES - age) % BATCHES;
            if (lastSequences[slot] == lastSequence
                    && sequenceMinus(lastSequences[slot], offsetDeltas[slot]) == baseSequence) {
                return slot;
            }
        }
        return -1;
    }

    BatchMetadata batchIn(int slot) {
        return new BatchMetadata(lastOffsets[slot] - offsetDeltas[slot], lastOffsets[slot], timestamps[slot]);
    }

    /// Records an appended data batch.
    void appended(short batchEpoch, int lastSequence, long lastOffset, int offsetDelta, long timestampMs) {
        startEpoch(batchEpoch);
        lastSequences[next] = lastSequence;
        lastOffsets[next] = lastOffset;
        offsetDeltas[next] = offsetDelta;
        timestamps[next] = timestampMs;
        markerTimestampMs = -1;
        next = (next + 1) % BATCHES;
        count = Math.min(count + 1, BATCHES);
    }

    /// Switches to the epoch. A new epoch discards the retained batches, because its sequence starts at 0.
    void startEpoch(short batchEpoch) {
        if (batchEpoch != epoch) {
            epoch = batchEpoch;
            count = 0;
            next = 0;
        }
    }

    /// Copies the batches found by a log scan, if it ended with the same batch. A snapshot has only the last batch.
    void recall(ProducerState seen) {
        if (seen.epoch == epoch && seen.lastOffset() == lastOffset() && seen.lastSequence() == lastSequence()) {
            copyBatches(seen);
        }
    }

    private void copyBatches(ProducerState seen) {
        System.arraycopy(seen.lastSequences, 0, lastSequences, 0, BATCHES);
        System.arraycopy(seen.lastOffsets, 0, lastOffsets, 0, BATCHES);
        System.arraycopy(seen.offsetDeltas, 0, offsetDeltas, 0, BATCHES);
        System.arraycopy(seen.timestamps, 0, timestamps, 0, BATCHES);
        next = seen.next;
        count = seen.count;
    }

    /// Whether a batch before `end` is retained, so that [#truncateTo] restores the correct sequence number.
    boolean reachesBefore(long end) {
        return count > 0 && lastOffsets[(next + BATCHES - count) % BATCHES] < end;
    }

    /// Removes the batches at or after `end`.
    void truncateTo(long end) {
        while (lastOffset() >= end) {
            next = newest();
            count--;
        }
    }

    /// Whether all batches of this epoch that the client could still retry are retained.
    boolean isFullyKnown() {
        var oldest = (next + BATCHES - count) % BATCHES;
        return count == BATCHES || count == 0 || sequenceMinus(lastSequences[oldest], offsetDeltas[oldest]) == 0;
    }

    void markerAt(long timestampMs) {
        markerTimestampMs = timestampMs;
    }

    void active(long nowMs) {
        lastTimestampMs = Math.max(lastTimestampMs, nowMs);
    }

    void transactionStartedAt(long offset) {
        currentTxnFirstOffset = offset;
    }

    void transactionEnded(int markersCoordinatorEpoch) {
        currentTxnFirstOffset = NO_OFFSET;
        coordinatorEpoch = markersCoordinatorEpoch;
    }

    /// Restores the transaction state from a snapshot.
    void restore(int snapshotCoordinatorEpoch, long txnFirstOffset) {
        coordinatorEpoch = snapshotCoordinatorEpoch;
        currentTxnFirstOffset = txnFirstOffset;
    }

    /// Returns a copy without the open transaction and the batches from `end` on, or empty if that removes all
    /// batches.
    Optional<ProducerState> before(long end) {
        if (count > 0 && !reachesBefore(end)) {
            return Optional.empty();
        }
        var earlier = new ProducerState(producerId);
        earlier.startEpoch(epoch);
        earlier.active(lastTimestampMs);
        earlier.restore(coordinatorEpoch, NO_OFFSET);
        earlier.copyBatches(this);
        earlier.truncateTo(end);
        return Optional.of(earlier);
    }

    void write(ByteBuf buffer) {
        buffer.writeLong(producerId)
                .writeShort(epoch)
                .writeLong(lastTimestampMs)
                .writeByte(count);
        for (var age = count; age > 0; age--) {
            var slot = (next + BATCHES - age) % BATCHES;
            buffer.writeInt(lastSequences[slot])
                    .writeLong(lastOffsets[slot])
                    .writeInt(offsetDeltas[slot])
                    .writeLong(timestamps[slot]);
        }
        buffer.writeInt(coordinatorEpoch).writeLong(currentTxnFirstOffset);
    }

    /// Reads the output of [#write], except for the leading producer id and the trailing transaction state.
    void read(ByteBuf buffer) {
        var writtenEpoch = buffer.readShort();
        startEpoch(writtenEpoch);
        active(buffer.readLong());
        for (var left = buffer.readByte(); left > 0; left--) {
            appended(writtenEpoch, buffer.readInt(), buffer.readLong(), buffer.readInt(), buffer.readLong());
        }
    }

    /// Returns the next sequence number, wrapping from 2^31 - 1 to 0.
    static int sequenceAfter(int sequence) {
        return sequence == Integer.MAX_VALUE ? 0 : sequence + 1;
    }

    private static int sequenceMinus(int sequence, int delta) {
        var difference = sequence - delta;
        return difference >= 0 ? difference : difference - Integer.MIN_VALUE;
    }

    private int newest() {
        return (next + BATCHES - 1) % BATCHES;
    }

    public long producerId() {
        return producerId;
    }

    /// Returns the producer's latest epoch.
    public short epoch() {
        return epoch;
    }

    /// Returns the sequence number of the producer's last record, or [#NO_SEQUENCE].
    public int lastSequence() {
        return count == 0 ? NO_SEQUENCE : lastSequences[newest()];
    }

    /// Returns the offset of the producer's last record, or [#NO_OFFSET].
    public long lastOffset() {
        return count == 0 ? NO_OFFSET : lastOffsets[newest()];
    }

    int lastOffsetDelta() {
        return count == 0 ? 0 : offsetDeltas[newest()];
    }

    /// Returns the time of the producer's last activity.
    public long lastTimestampMs() {
        return lastTimestampMs;
    }

    /// Returns the epoch of the transaction coordinator that wrote the producer's last marker, or -1.
    public int coordinatorEpoch() {
        return coordinatorEpoch;
    }

    public boolean hasOpenTransaction() {
        return currentTxnFirstOffset != NO_OFFSET;
    }

    /// Returns the first offset of the producer's open transaction, or [#NO_OFFSET].
    public long currentTxnFirstOffset() {
        return currentTxnFirstOffset;
    }

    /// Returns the timestamp of the producer's last batch or marker, which is the same on every replica. In
    /// contrast, [#lastTimestampMs] uses this node's clock.
    public long lastRecordTimestampMs() {
        if (markerTimestampMs >= 0) {
            return markerTimestampMs;
        }
        return count > 0 ? timestamps[Math.floorMod(next - 1, BATCHES)] : lastTimestampMs;
    }
}
