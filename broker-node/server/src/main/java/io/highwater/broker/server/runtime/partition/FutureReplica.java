package io.highwater.broker.server.runtime.partition;

import java.nio.file.Path;

/// A *future replica*, as in Kafka: a copy of a replica that is built in another log directory of the same node, and
/// will replace it. Owned by the partition's shard.
public interface FutureReplica {
    /// Returns the target log directory.
    Path directory();

    long sizeInBytes();

    /// Returns the number of offsets by which the copy is behind the replica.
    long lag();

    /// Cancels the move; the replica stays in its current directory.
    void cancel();

    /// Called when the partition stops. Its log is closed only after [Partition#moveEnded].
    void partitionStops();
}
