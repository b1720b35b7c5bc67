package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.server.metrics.TierMetrics;
import io.highwater.broker.server.runtime.cluster.DynamicBrokerConfig;
import io.highwater.broker.server.runtime.cluster.MetadataCache;

/// The resources that all tiered partitions of a node share.
///
/// @param catalogue the executor for manifests, which must not wait behind segments
/// @param deletions the executor for sweeps, which may be slow
record TieringContext(
        Archive archive,
        ThrottledExecutor catalogue,
        ThrottledExecutor uploads,
        ThrottledExecutor downloads,
        ThrottledExecutor deletions,
        ChunkCache cache,
        StallReporter stallReporter,
        TierMetrics metrics,
        MetadataCache metadata,
        DynamicBrokerConfig live) {}
