package io.highwater.broker.server.runtime.share;

import io.highwater.broker.core.share.state.SharePartitionKey;

/// One share session at one partition.
public interface ShareReader {
    SharePartitionKey key();

    /// Whose share of the memory it takes.
    String user();

    /// There may be something to acquire, or the partition is not what it was. Called on the partition's shard.
    void wake();
}
