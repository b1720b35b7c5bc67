/// The threading model: a *shard* is one thread and the state that it owns. Blocking work runs on background threads,
/// and its result returns to the shard as a task.
@NullMarked
package io.highwater.broker.server.runtime.shard;

import org.jspecify.annotations.NullMarked;
