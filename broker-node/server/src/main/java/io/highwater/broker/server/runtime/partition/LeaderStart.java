package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.core.replication.PartitionLeader;
import io.highwater.broker.core.replication.PartitionState;
import io.highwater.broker.log.PartitionLog;
import java.util.Map;

/// The state, besides the log, that a replica needs to become leader.
///
/// @param state the partition state from the controller
/// @param brokers the epochs of the brokers that may be in sync, by broker id
/// @param minInSync `min.insync.replicas`
/// @param maxLagMs `replica.lag.time.max.ms`
public record LeaderStart(int nodeId, PartitionState state, Map<Integer, Long> brokers, int minInSync, long maxLagMs) {

    PartitionLeader.Start at(long highWatermark, PartitionLog log) {
        return new PartitionLeader.Start(
                nodeId, state, brokers, minInSync, maxLagMs, highWatermark, log.durableOffset(), log.nextOffset());
    }
}
