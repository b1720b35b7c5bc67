/// Passes the records of a poll to their handlers, keeps the consumer in its group, and commits when it is idle.
@NullMarked
package io.highwater.outbox.consume.internal.batch;

import org.jspecify.annotations.NullMarked;
