/// Partition replication: followers fetch ([io.highwater.broker.server.runtime.replication.ReplicaFetcherManager]), and
/// leaders request ISR changes ([io.highwater.broker.server.runtime.replication.AlterPartitionManager]).
@NullMarked
package io.highwater.broker.server.runtime.replication;

import org.jspecify.annotations.NullMarked;
