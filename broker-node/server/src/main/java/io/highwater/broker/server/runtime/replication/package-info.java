/// What nodes do together to keep the replicas of a partition alike: followers fetch
/// ([io.highwater.broker.server.runtime.replication.ReplicaFetcherManager]), leaders ask the controller to change the
/// in-sync replicas ([io.highwater.broker.server.runtime.replication.AlterPartitionManager]).
@NullMarked
package io.highwater.broker.server.runtime.replication;

import org.jspecify.annotations.NullMarked;
