package io.highwater.broker.log;

/// Caches the positions of the active segment's last batches, so that reads at the log end need no index lookup.
///
/// Uses primitive arrays, because every append adds a batch. Thread-safety: none.
final class TailBatches {
    private static final int CAPACITY = 64;

    private final long[] baseOffsets = new long[CAPACITY];
    private final int[] positions = new int[CAPACITY];
    private long noted;
    private long oldest;

    void note(long baseOffset, int position) {
        var slot = (int) (noted % CAPACITY);
        baseOffsets[slot] = baseOffset;
        positions[slot] = position;
        noted++;
        oldest = Math.max(oldest, noted - CAPACITY);
    }

    /// Clears the cached positions after the active segment was replaced or truncated.
    void clear() {
        oldest = noted;
    }

    /// Returns the number of the batch that contains `offset`, or -1 if that batch is not cached. The offset must
    /// not be beyond the log end.
    long find(long offset) {
        for (var number = noted - 1; number >= oldest; number--) {
            if (baseOffsets[(int) (number % CAPACITY)] <= offset) {
                return number;
            }
        }
        return -1;
    }

    int position(long number) {
        return positions[(int) (number % CAPACITY)];
    }

    /// Returns the position after the batch's last byte.
    int end(long number, int segmentSize) {
        return number + 1 < noted ? position(number + 1) : segmentSize;
    }
}
