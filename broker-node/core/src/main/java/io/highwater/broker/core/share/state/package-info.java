/// What is stored about share partitions in `__share_group_state`, and the coordinator that keeps it.
@NullMarked
package io.highwater.broker.core.share.state;

import org.jspecify.annotations.NullMarked;
