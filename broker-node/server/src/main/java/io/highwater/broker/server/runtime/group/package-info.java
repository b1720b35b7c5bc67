/// Runs the group coordinators. Each is the pure state machine of one `__consumer_offsets` partition; this package
/// executes its appends, responses and timers on that partition's shard.
@NullMarked
package io.highwater.broker.server.runtime.group;

import org.jspecify.annotations.NullMarked;
