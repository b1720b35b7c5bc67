package io.highwater.broker.server.runtime.coordinator;

import io.highwater.broker.protocol.ErrorCode;

/// Runs the coordinator of one internal topic partition. Thread-safety: none; owned by the partition's shard.
public interface CoordinatorShard {
    /// Starts loading the coordinator's state from the partition.
    void load();

    /// Returns the error for clients while the coordinator is unavailable, otherwise `NONE`.
    ErrorCode unavailability();

    /// Stops the coordinator, because the partition has another leader or was removed.
    void resign();
}
