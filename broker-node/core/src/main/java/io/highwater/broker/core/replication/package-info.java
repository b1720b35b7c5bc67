/// Replication of one partition. [io.highwater.broker.core.replication.PartitionLeader] tracks the replicas' progress,
/// and derives the high watermark, the responses to waiting producers and the ISR from it.
/// [io.highwater.broker.core.replication.PartitionFollower] decides what to fetch, append and truncate.
@NullMarked
package io.highwater.broker.core.replication;

import org.jspecify.annotations.NullMarked;
