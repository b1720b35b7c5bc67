package io.highwater.broker.server.runtime.replication;

import io.highwater.broker.core.replication.PartitionLeader;
import io.highwater.broker.server.runtime.partition.LeaderRole;
import io.highwater.broker.server.runtime.partition.Partition;
import java.util.List;
import java.util.Map;

/// How well one partition is replicated, as its leader sees it.
///
/// @param lags how many records each follower lacks, by its id
public record ReplicationState(
        int replicas, int inSync, boolean isUnderMinInSync, boolean isAtMinInSync, Map<Integer, Long> lags) {
    public ReplicationState {
        lags = Map.copyOf(lags);
    }

    public boolean isUnderReplicated() {
        return inSync < replicas;
    }

    /// One for a partition that is led here, else none. On the partition's shard.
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
