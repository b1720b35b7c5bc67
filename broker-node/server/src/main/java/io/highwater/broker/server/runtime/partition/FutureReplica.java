package io.highwater.broker.server.runtime.partition;

import java.nio.file.Path;

/// A *future replica*, as in Kafka: a copy of a replica that is built in another log directory of the same node, and
/// will replace it. Owned by the partition's shard.
public interface FutureReplica {
    /// The directory that it grows in.
    Path directory();

    /// How many bytes of it are there.
    long sizeInBytes();

    /// How many offsets it is behind.
    long lag();

    /// Gives it up: the replica stays where it is.
    void cancel();

    /// The partition waits for the end of the work on its log to close it; see [Partition#moveEnded].
    void partitionStops();
}
