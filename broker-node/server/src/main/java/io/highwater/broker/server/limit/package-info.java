/// What clients can make a node hold, and how much of it. [io.highwater.broker.server.limit.Limit] names each limit;
/// docs/broker/limits.md says what a client sees above it.
@NullMarked
package io.highwater.broker.server.limit;

import org.jspecify.annotations.NullMarked;
