package io.highwater.broker.log.epoch;

import static io.highwater.broker.log.epoch.EpochEnd.UNDEFINED_EPOCH;

import java.util.Arrays;

/// The start offset of every leader epoch in the log. Does no I/O; [LeaderEpochCheckpointFile] handles the file.
///
/// Epochs and start offsets both increase strictly. An epoch without records is removed once the next one starts at the
/// same offset. Epoch 0 is a valid epoch.
///
/// Thread-safety: none; owned by the log's shard. Source: KIP-101, KIP-279.
public final class LeaderEpochCache {
    private int[] epochs = new int[4];
    private long[] startOffsets = new long[4];
    private int count;
    private long version;

    /// Records that `epoch` starts at `startOffset`. Removes conflicting entries (a later epoch, or a start at or
    /// after this offset), which come from a replaced leader.
    public void assign(int epoch, long startOffset) {
        if (epoch < 0 || startOffset < 0) {
            throw new IllegalArgumentException("epoch %s cannot start at offset %s".formatted(epoch, startOffset));
        }
        if (count > 0 && epochs[count - 1] == epoch && startOffsets[count - 1] <= startOffset) {
            return;
        }
        while (count > 0 && (epochs[count - 1] >= epoch || startOffsets[count - 1] >= startOffset)) {
            count--;
        }
        add(epoch, startOffset);
        version++;
    }

    /// Records that a batch of `epoch` is at `offset`. A conflicting entry and all later entries predate a
    /// truncation, and are removed.
    public void confirm(int epoch, long offset) {
        if (epoch >= 0 && epoch != epochOf(offset)) {
            truncateFromEnd(offset);
            assign(epoch, offset);
        }
    }

    private void add(int epoch, long startOffset) {
        if (count == epochs.length) {
            epochs = Arrays.copyOf(epochs, count * 2);
            startOffsets = Arrays.copyOf(startOffsets, count * 2);
        }
        epochs[count] = epoch;
        startOffsets[count] = startOffset;
        count++;
    }

    /// Returns the latest epoch, or [EpochEnd#UNDEFINED_EPOCH] if there is none.
    public int latestEpoch() {
        return count == 0 ? UNDEFINED_EPOCH : epochs[count - 1];
    }

    /// Returns the end offset of `epoch`. The latest epoch ends at the log end offset, and an epoch older than the
    /// first known one ends where that one starts. An epoch newer than the latest gives [EpochEnd#UNDEFINED].
    public EpochEnd endOffsetFor(int epoch, long logEndOffset) {
        if (count == 0 || epoch < 0 || epoch > latestEpoch()) {
            return EpochEnd.UNDEFINED;
        }
        if (epoch == latestEpoch()) {
            return new EpochEnd(epoch, logEndOffset);
        }
        var higher = 0;
        while (epochs[higher] <= epoch) {
            higher++;
        }
        var floor = higher == 0 ? epoch : epochs[higher - 1];
        return new EpochEnd(floor, startOffsets[higher]);
    }

    /// Returns the epoch in which `offset` was written, or [EpochEnd#UNDEFINED_EPOCH].
    public int epochOf(long offset) {
        var found = Arrays.binarySearch(startOffsets, 0, count, offset);
        var slot = found >= 0 ? found : -found - 2;
        return slot < 0 ? UNDEFINED_EPOCH : epochs[slot];
    }

    /// Whether the leader epoch of the batch at `offset` is corrupt. No checksum covers it, and the cache may be
    /// wrong too, so the epoch must both contradict the cache and be out of order with the adjacent batches.
    ///
    /// @param before the epoch of the preceding batch
    /// @param after the epoch of the following batch
    public boolean isDamaged(long offset, int before, int epoch, int after) {
        var breaksOrder = before <= after && (epoch < before || epoch > after);
        return breaksOrder && epoch != UNDEFINED_EPOCH && after != UNDEFINED_EPOCH && epoch != epochOf(offset);
    }

    /// Returns a copy for use on another thread.
    public LeaderEpochCache copy() {
        var copy = new LeaderEpochCache();
        for (var i = 0; i < count; i++) {
            copy.add(epochs[i], startOffsets[i]);
        }
        return copy;
    }

    /// Removes the epochs that start at or after `endOffset`.
    public void truncateFromEnd(long endOffset) {
        while (count > 0 && startOffsets[count - 1] >= endOffset) {
            count--;
            version++;
        }
    }

    /// Removes the epochs before `startOffset`. The epoch that contains that offset then starts there.
    public void truncateFromStart(long startOffset) {
        var before = 0;
        while (before < count && startOffsets[before] <= startOffset) {
            before++;
        }
        if (before == 0 || (before == 1 && startOffsets[0] == startOffset)) {
            return;
        }
        System.arraycopy(epochs, before - 1, epochs, 0, count - before + 1);
        System.arraycopy(startOffsets, before - 1, startOffsets, 0, count - before + 1);
        count -= before - 1;
        startOffsets[0] = startOffset;
        version++;
    }

    public void clear() {
        count = 0;
        version++;
    }

    public int count() {
        return count;
    }

    /// Returns the epoch of entry `i`, where 0 is the oldest.
    public int epochAt(int i) {
        return epochs[i];
    }

    /// Returns the start offset of entry `i`, where 0 is the oldest.
    public long startOffsetAt(int i) {
        return startOffsets[i];
    }

    /// Returns a counter that increases with every change, to show whether the checkpoint file is up to date.
    public long version() {
        return version;
    }
}
