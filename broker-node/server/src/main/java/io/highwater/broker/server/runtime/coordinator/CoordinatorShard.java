package io.highwater.broker.server.runtime.coordinator;

import io.highwater.broker.protocol.ErrorCode;

/// Runs the coordinator of one partition of an internal topic. Thread-safety: none; owned by the shard of its
/// partition.
public interface CoordinatorShard {
    /// Begins to read the partition.
    void load();

    /// What a client has to be told instead of an answer; `NONE` when the coordinator can be asked.
    ErrorCode unavailability();

    /// The partition is led elsewhere or gone.
    void resign();
}
