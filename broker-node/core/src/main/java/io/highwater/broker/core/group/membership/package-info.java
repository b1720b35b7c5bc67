/// The membership of groups in which the coordinator assigns: epochs, the target assignment, the way of each member to
/// it, and time-outs. It does not know what is assigned, or how.
///
/// Start at [io.highwater.broker.core.group.membership.Membership]; the diagram is in
/// [io.highwater.broker.core.group.membership.CurrentAssignment].
@NullMarked
package io.highwater.broker.core.group.membership;

import org.jspecify.annotations.NullMarked;
