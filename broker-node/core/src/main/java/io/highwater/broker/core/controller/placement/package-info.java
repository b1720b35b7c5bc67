/// Places the replicas of new partitions on brokers and racks.
@NullMarked
package io.highwater.broker.core.controller.placement;

import org.jspecify.annotations.NullMarked;
