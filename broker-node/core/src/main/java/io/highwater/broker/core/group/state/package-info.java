/// What groups of every kind have: an owner, committed offsets, records on their way to the log, and a share of the
/// memory. [io.highwater.broker.core.group.state.GroupKind] is what a kind adds to that.
@NullMarked
package io.highwater.broker.core.group.state;

import org.jspecify.annotations.NullMarked;
