/// The share coordinator, and the share-partition state that it stores in `__share_group_state`.
@NullMarked
package io.highwater.broker.core.share.state;

import org.jspecify.annotations.NullMarked;
