/// Code shared by all kinds of coordinator. Each coordinator is loaded from one partition of an internal topic, and
/// runs on that partition's shard while this node leads it.
@NullMarked
package io.highwater.broker.server.runtime.coordinator;

import org.jspecify.annotations.NullMarked;
