/// Consumer groups (KIP-848): the coordinator assigns partitions, and each member follows at its own pace. Members of
/// the classic protocol can be among them while a group changes from one protocol to the other.
///
/// Start at [io.highwater.broker.core.group.consumer.ConsumerProtocol].
@NullMarked
package io.highwater.broker.core.group.consumer;

import org.jspecify.annotations.NullMarked;
