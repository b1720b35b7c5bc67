package io.highwater.broker.server.runtime.replication;

import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.server.metrics.ReplicationMetrics;
import io.highwater.broker.server.runtime.partition.InSyncReplicaChanges;

/// The settings and collaborators for replication on this node.
///
/// @param incarnationId the id of this process; an earlier one may still be registered under the same node id
/// @param maxLagMs `replica.lag.time.max.ms`: a replica that lags for longer is out of sync
/// @param changes sends ISR changes to the controller
/// @param fetchers fetches the partitions that other nodes lead
/// @param metrics counts ISR shrinks and expansions
public record ReplicationSetup(
        Uuid incarnationId,
        long maxLagMs,
        InSyncReplicaChanges changes,
        ReplicaFetcherManager fetchers,
        ReplicationMetrics metrics) {}
