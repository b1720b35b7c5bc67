/// Groups of the classic protocol: all members rejoin in each rebalance, and the group leader computes the assignment.
///
/// Start at [io.highwater.broker.core.group.classic.ClassicProtocol]; the state diagram is in `ClassicGroupState`.
@NullMarked
package io.highwater.broker.core.group.classic;

import org.jspecify.annotations.NullMarked;
