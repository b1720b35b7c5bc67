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

    /// The role, the settings, the start or the segments of the partition have changed, or it has stopped.
    void changed();

    /// Reads like [PartitionLog#read], returning at least one batch.
    Read read(long offset, int maxBytes, long upper);

    /// A reader has arrived at the local start, perhaps through the records before it.
    void reached(long localStartOffset);

    /// The first record before the local start whose timestamp is `timestamp` or later.
    CompletionStage<Lookup> offsetForTimestamp(long timestamp);

    /// The first record before the local start that has the largest timestamp there, unless that is below `least`.
    CompletionStage<Lookup> offsetOfMaxTimestamp(long least);

    /// On a leader the first offset that is still to be uploaded; empty until it has claimed the manifest.
    OptionalLong endOffset();

    /// Bytes in the store, as far as a leader knows.
    long sizeInBytes();

    /// Whether an empty replica that asks for `offset` should begin behind what the store has.
    boolean spares(long offset);

    /// The leader has told this replica that its next records are in the store.
    void skip();
}
