package io.highwater.broker.server.runtime;

import io.highwater.broker.server.limit.Limits;
import io.highwater.broker.server.metrics.TopicMetrics;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.quota.ClientQuotaManager;
import io.highwater.broker.server.runtime.shard.Shards;

/// The components of a running node that request handlers use.
///
/// @param metadata the committed cluster metadata
/// @param partitions the partitions with a replica on this node
/// @param groups the group coordinators
/// @param quotas the client quotas
/// @param traffic the produce and fetch metrics
/// @param fetchMaxBytes the maximum size of one fetch response
/// @param limits the limits on resources held for clients
public record Node(
        Shards shards,
        MetadataCache metadata,
        Partitions partitions,
        GroupCoordinatorService groups,
        ClientQuotaManager quotas,
        TopicMetrics traffic,
        int fetchMaxBytes,
        Limits limits) {}
