/// Groups of the classic protocol: all members join in each rebalance, and one of them assigns.
///
/// Start at [io.highwater.broker.core.group.classic.ClassicProtocol]; the states and their diagram are in
/// `ClassicGroupState`.
@NullMarked
package io.highwater.broker.core.group.classic;

import org.jspecify.annotations.NullMarked;
