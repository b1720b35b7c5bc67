package io.highwater.broker.server.runtime.share;

import io.highwater.broker.core.share.state.SharePartitionKey;

/// A share session's reader of one partition.
public interface ShareReader {
    SharePartitionKey key();

    /// Returns the owner that the reader's memory is charged to.
    String user();

    /// Called on the partition's shard when records may be available, or the partition's state has changed.
    void wake();
}
