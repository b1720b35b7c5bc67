package io.highwater.broker.server.runtime.quorum;

import java.util.OptionalInt;

/// Receives commits, leader changes and failures of the quorum, always on the controller's shard.
public interface QuorumListener {
    /// Called when the metadata records before `offset` are committed.
    void committed(long offset);

    /// Called when the leader has changed: to another node, this node, or none.
    void leaderChanged(int epoch, OptionalInt leaderId);

    /// Called when this node can no longer participate in the quorum.
    void failed(Throwable cause);
}
