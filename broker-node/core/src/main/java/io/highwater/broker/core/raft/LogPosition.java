package io.highwater.broker.core.raft;

/// A position in the metadata log, as an offset and an epoch.
///
/// @param offset the offset of the next record
/// @param epoch the epoch of the preceding record; 0 at the start of an empty log
public record LogPosition(long offset, int epoch) implements Comparable<LogPosition> {
    /// Compares by epoch first, and then by offset (Raft's election restriction).
    @Override
    public int compareTo(LogPosition other) {
        int byEpoch = Integer.compare(epoch, other.epoch);
        return byEpoch != 0 ? byEpoch : Long.compare(offset, other.offset);
    }
}
