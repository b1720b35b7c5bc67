/// Membership of groups with server-side assignment: epochs, the target assignment, reconciliation and timeouts. This
/// package is independent of the unit of assignment and of the assignor.
///
/// Start at [io.highwater.broker.core.group.membership.Membership]; the state diagram is in
/// [io.highwater.broker.core.group.membership.CurrentAssignment].
@NullMarked
package io.highwater.broker.core.group.membership;

import org.jspecify.annotations.NullMarked;
