package io.highwater.broker.server.runtime;

import io.highwater.broker.server.limit.Limits;
import io.highwater.broker.server.metrics.TopicMetrics;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.quota.ClientQuotaManager;
import io.highwater.broker.server.runtime.shard.Shards;

/// The parts of a running node that handlers work with.
///
/// @param shards        the threads and what they own
/// @param metadata      what the cluster agrees on
/// @param partitions    the partitions led here
/// @param groups        the group coordinators
/// @param quotas        what clients may use
/// @param traffic       counts what clients write and read
/// @param fetchMaxBytes most bytes that one fetch may return
/// @param limits        how much clients may make the node hold
public record Node(
        Shards shards,
        MetadataCache metadata,
        Partitions partitions,
        GroupCoordinatorService groups,
        ClientQuotaManager quotas,
        TopicMetrics traffic,
        int fetchMaxBytes,
        Limits limits) {}
