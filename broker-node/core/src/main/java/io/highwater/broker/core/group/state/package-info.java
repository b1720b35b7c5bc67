/// The state common to all group types: an owner, committed offsets, records queued for the log, and a share of the
/// memory budget. [io.highwater.broker.core.group.state.GroupKind] adds the protocol-specific part.
@NullMarked
package io.highwater.broker.core.group.state;

import org.jspecify.annotations.NullMarked;
