/// Consumer groups (KIP-848): the coordinator assigns partitions, and each member reconciles independently. A group can
/// also contain classic-protocol members while it migrates between the protocols.
///
/// Start at [io.highwater.broker.core.group.consumer.ConsumerProtocol].
@NullMarked
package io.highwater.broker.core.group.consumer;

import org.jspecify.annotations.NullMarked;
