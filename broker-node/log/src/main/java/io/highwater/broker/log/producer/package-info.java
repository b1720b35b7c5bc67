/// The state of a log's idempotent producers, and the snapshot files that store it.
@NullMarked
package io.highwater.broker.log.producer;

import org.jspecify.annotations.NullMarked;
