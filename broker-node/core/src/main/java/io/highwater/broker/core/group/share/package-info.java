/// The members of share groups (KIP-932), and the partitions in which each group has a state. Which member holds which
/// record is not known here; see [io.highwater.broker.core.share].
@NullMarked
package io.highwater.broker.core.group.share;

import org.jspecify.annotations.NullMarked;
