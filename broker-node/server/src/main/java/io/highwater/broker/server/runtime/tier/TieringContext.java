package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.server.metrics.TierMetrics;
import io.highwater.broker.server.runtime.cluster.DynamicBrokerConfig;
import io.highwater.broker.server.runtime.cluster.MetadataCache;

/// What the tiered partitions of a node have in common.
///
/// @param catalogue for manifests, which must not wait behind segments
/// @param deletions for sweeps, which may take long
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
