package io.highwater.broker.core.replication;

import io.highwater.broker.protocol.ErrorCode;
import java.util.Map;

/// An action that the partition's shard must execute, in the order returned.
public sealed interface ReplicationEffect {
    /// Advance the high watermark: expose the records before `offset` to consumers, and respond to waiting
    /// producers.
    record HighWatermark(long offset) implements ReplicationEffect {}

    /// Reject the follower's fetch, because the follower or the leader has a stale epoch.
    record Reject(int replica, ErrorCode error) implements ReplicationEffect {}

    /// Propose a new ISR to the controller. The result arrives as [ReplicationEvent.Decided] or
    /// [ReplicationEvent.Refused]. Without a response, the same proposal is sent again.
    ///
    /// @param partitionEpoch the epoch of the state to change; the controller rejects the proposal if it is stale
    /// @param inSync the broker epoch of each proposed replica by node id, -1 if unknown
    record Propose(int leaderEpoch, int partitionEpoch, Map<Integer, Long> inSync) implements ReplicationEffect {
        public Propose {
            inSync = Map.copyOf(inSync);
        }
    }
}
