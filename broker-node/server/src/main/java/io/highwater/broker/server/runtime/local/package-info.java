/// Reconciles this node's partitions with the metadata image: opens, closes, moves and deletes them, and assigns their
/// roles. Start at [io.highwater.broker.server.runtime.local.ReplicaManager].
@NullMarked
package io.highwater.broker.server.runtime.local;

import org.jspecify.annotations.NullMarked;
