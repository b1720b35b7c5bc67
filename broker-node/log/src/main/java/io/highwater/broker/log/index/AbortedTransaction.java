package io.highwater.broker.log.index;

/// An aborted transaction, whose records `read_committed` consumers must not see.
///
/// @param firstOffset the offset of the transaction's first record
/// @param lastOffset the offset of the abort marker
/// @param lastStableOffset the first offset of the oldest transaction still open at the marker, or the offset after the
///     marker if there was none; a read that ends by this offset can ignore later entries
public record AbortedTransaction(long producerId, long firstOffset, long lastOffset, long lastStableOffset) {
    /// Whether the transaction overlaps the offsets from `from` (inclusive) to `upper` (exclusive).
    public boolean overlaps(long from, long upper) {
        return lastOffset >= from && firstOffset < upper;
    }
}
