/// Runs the machines of share groups: a share partition beside each partition that members read here, and a share
/// coordinator for each partition of `__share_group_state` that is led here.
@NullMarked
package io.highwater.broker.server.runtime.share;

import org.jspecify.annotations.NullMarked;
