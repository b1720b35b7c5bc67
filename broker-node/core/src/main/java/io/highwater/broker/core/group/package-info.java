/// The group coordinator and its interface to the host. Start at [io.highwater.broker.core.group.GroupCoordinator].
///
/// The subpackages, lowest layer first: `state` (common to all groups), `offset` (commits, fetches, expiry),
/// `membership` and `assignor` (server-side assignment), and one for each group type: `classic`, `consumer`, `share`.
@NullMarked
package io.highwater.broker.core.group;

import org.jspecify.annotations.NullMarked;
