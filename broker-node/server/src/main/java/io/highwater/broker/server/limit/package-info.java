/// Limits on the resources that clients can make a node hold. [io.highwater.broker.server.limit.Limit] lists them;
/// docs/broker/limits.md describes what a client sees when one is exceeded.
@NullMarked
package io.highwater.broker.server.limit;

import org.jspecify.annotations.NullMarked;
