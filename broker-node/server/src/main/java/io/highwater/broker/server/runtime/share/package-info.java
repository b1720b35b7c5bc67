/// Runs the state machines of share groups: a share partition for each partition that a group reads on this node, and a
/// share coordinator for each `__share_group_state` partition that this node leads.
@NullMarked
package io.highwater.broker.server.runtime.share;

import org.jspecify.annotations.NullMarked;
