/// Makes the partitions of this node follow the image of the cluster: opens, closes, moves and deletes them, and gives
/// each its role. Start at [io.highwater.broker.server.runtime.local.ReplicaManager].
@NullMarked
package io.highwater.broker.server.runtime.local;

import org.jspecify.annotations.NullMarked;
