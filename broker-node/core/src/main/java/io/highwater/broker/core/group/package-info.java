/// The group coordinator, and what its host sees of it. Start at [io.highwater.broker.core.group.GroupCoordinator].
///
/// The packages below, from the ground up: `state` (what every group has), `offset` (commits, reads, expiry),
/// `membership` and `assignor` (for groups in which the coordinator assigns), and one for each kind: `classic`,
/// `consumer`.
@NullMarked
package io.highwater.broker.core.group;

import org.jspecify.annotations.NullMarked;
