package io.highwater.broker.server.runtime.replication;

import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.server.metrics.ReplicationMetrics;
import io.highwater.broker.server.runtime.partition.InSyncReplicaChanges;

/// How the replicas of this node work together with those of others.
///
/// @param incarnationId of this process; the cluster may still know an earlier one under the same id
/// @param maxLagMs `replica.lag.time.max.ms`: a replica that lacked records for longer is not in sync
/// @param changes  brings proposals for in-sync replicas to the controller
/// @param fetchers fetch what other nodes lead
/// @param metrics  count replicas that get in sync or fall out of sync
public record ReplicationSetup(
        Uuid incarnationId,
        long maxLagMs,
        InSyncReplicaChanges changes,
        ReplicaFetcherManager fetchers,
        ReplicationMetrics metrics) {}
