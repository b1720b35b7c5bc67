package io.highwater.broker.server.runtime.quorum;

import java.util.OptionalInt;

/// Receives commits, leader changes and failures of the quorum, always on the controller's shard.
public interface QuorumListener {
    /// Everything in the metadata log before `offset` will never be taken back.
    void committed(long offset);

    /// The leader has changed: another node, this node, or none.
    void leaderChanged(int epoch, OptionalInt leaderId);

    /// This node cannot take part any more.
    void failed(Throwable cause);
}
