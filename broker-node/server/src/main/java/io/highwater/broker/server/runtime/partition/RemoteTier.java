package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.protocol.ErrorCode;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/// A partition's interface to its data in the object store.
///
/// Thread-safety: none; owned by the partition's shard, on which all stages complete.
public interface RemoteTier {
    /// The result of a read below the local log start offset.
    sealed interface Read {
        /// @param records a file slice that must be sent or released
        record Found(FileRecords records, List<AbortedTransaction> aborted) implements Read {}

        /// A gap: an earlier compaction removed all records up to `nextOffset`.
        record Hole(long nextOffset) implements Read {}

        /// The data is not available yet. The partition's parked fetches are woken when it is.
        record Pending() implements Read {}

        record Failed(ErrorCode error) implements Read {}
    }

    /// Called when the partition's role, settings, log start offset or segments have changed, or it has stopped.
    void changed();

    /// Reads like `PartitionLog.read`, returning at least one batch.
    Read read(long offset, int maxBytes, long upper);

    /// Called when a reader has reached the local log start offset, possibly after reading remote records.
    void reached(long localStartOffset);

    /// Finds the first record below the local log start offset with a timestamp at or after `timestamp`.
    CompletionStage<Lookup> offsetForTimestamp(long timestamp);

    /// Finds the first record with the largest timestamp below the local log start offset, if that is at least
    /// `least`.
    CompletionStage<Lookup> offsetOfMaxTimestamp(long least);

    /// Returns the first offset that is not yet uploaded; empty unless this node leads and has claimed the
    /// manifest.
    OptionalLong endOffset();

    /// Returns the partition's size in the object store, as known to a leader.
    long sizeInBytes();

    /// Whether an empty follower that fetches `offset` should skip the records that are in the object store.
    boolean spares(long offset);

    /// Called on a follower when the leader has responded that its next records are in the object store.
    void skip();
}
