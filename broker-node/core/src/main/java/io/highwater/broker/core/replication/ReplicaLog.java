package io.highwater.broker.core.replication;

import java.util.Optional;

/// The view of a replica's log that the replication logic needs.
public interface ReplicaLog {
    /// Returns the first offset that readers may fetch.
    long logStartOffset();

    /// Returns the log end offset.
    long nextOffset();

    /// Returns the leader epoch of the last record, or -1 if there is none.
    int lastEpoch();

    /// Returns the end of the latest epoch that is not later than `epoch`.
    EpochEnd endOf(int epoch);

    /// Returns where another log diverges from this one, or empty if the two are the same up to `offset`.
    ///
    /// @param offset the other log's end offset
    /// @param lastEpoch the epoch of the other log's last record, -1 if unknown
    default Optional<EpochEnd> divergence(long offset, int lastEpoch) {
        if (lastEpoch < 0) {
            return Optional.empty();
        }
        EpochEnd end = endOf(lastEpoch);
        return end.epoch() < lastEpoch || end.endOffset() < offset ? Optional.of(end) : Optional.empty();
    }

    /// A leader epoch and its end offset.
    ///
    /// @param epoch -1 if the log has no epoch that old
    /// @param endOffset the offset after the epoch's last record; undefined if `epoch` is -1
    record EpochEnd(int epoch, long endOffset) {}
}
