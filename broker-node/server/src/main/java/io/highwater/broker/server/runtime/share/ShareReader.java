package io.highwater.broker.server.runtime.share;

import io.highwater.broker.core.share.state.SharePartitionKey;

/// A share session's reader of one partition.
public interface ShareReader {
    SharePartitionKey key();

    /// Returns the owner that the reader's memory is charged to.
    String user();

    /// There may be something to acquire, or the partition is not what it was. Called on the partition's shard.
    void wake();
}
