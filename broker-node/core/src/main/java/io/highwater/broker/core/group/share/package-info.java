/// Share group membership (KIP-932), and the partitions for which each group has state. Record locks are tracked in
/// [io.highwater.broker.core.share].
@NullMarked
package io.highwater.broker.core.group.share;

import org.jspecify.annotations.NullMarked;
