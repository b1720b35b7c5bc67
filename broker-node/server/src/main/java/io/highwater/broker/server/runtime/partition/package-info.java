/// One replica on this node: its log, its role, and its delayed requests. Start at
/// [io.highwater.broker.server.runtime.partition.Partition].
@NullMarked
package io.highwater.broker.server.runtime.partition;

import org.jspecify.annotations.NullMarked;
