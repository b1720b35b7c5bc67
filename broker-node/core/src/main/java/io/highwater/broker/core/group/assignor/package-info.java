/// Computes target assignments: functions from members, subscriptions and the previous target to the next one.
///
/// Start at [io.highwater.broker.core.group.assignor.Assignor].
@NullMarked
package io.highwater.broker.core.group.assignor;

import org.jspecify.annotations.NullMarked;
