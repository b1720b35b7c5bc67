package io.highwater.broker.core.replication;

import java.util.Set;

/// The state of a partition, as decided by the controller.
///
/// @param leaderEpoch increases with each leader change
/// @param partitionEpoch increases with every change to the partition
/// @param replicas the node ids of the assigned replicas
/// @param inSync the ISR: the replicas that have all acknowledged records, including the leader
public record PartitionState(int leaderEpoch, int partitionEpoch, Set<Integer> replicas, Set<Integer> inSync) {
    public PartitionState {
        replicas = Set.copyOf(replicas);
        inSync = Set.copyOf(inSync);
    }
}
