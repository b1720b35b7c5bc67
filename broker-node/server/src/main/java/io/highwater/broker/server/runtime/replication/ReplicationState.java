package io.highwater.broker.server.runtime.replication;

import io.highwater.broker.core.replication.PartitionLeader;
import io.highwater.broker.server.runtime.partition.LeaderRole;
import io.highwater.broker.server.runtime.partition.Partition;
import java.util.List;
import java.util.Map;

/// The replication state of one partition, as seen by its leader.
///
/// @param lags each follower's lag in records, by node id
public record ReplicationState(
        int replicas, int inSync, boolean isUnderMinInSync, boolean isAtMinInSync, Map<Integer, Long> lags) {
    public ReplicationState {
        lags = Map.copyOf(lags);
    }

    public boolean isUnderReplicated() {
        return inSync < replicas;
    }

    /// Returns one state if this node leads the partition, otherwise none. Must be called on the partition's shard.
    public static List<ReplicationState> of(Partition partition) {
        return partition.leading().map(LeaderRole::rules).map(ReplicationState::of).stream()
                .toList();
    }

    private static ReplicationState of(PartitionLeader leader) {
        return new ReplicationState(
                leader.state().replicas().size(),
                leader.state().inSync().size(),
                leader.isUnderMinInSync(),
                leader.isAtMinInSync(),
                leader.lags());
    }
}
