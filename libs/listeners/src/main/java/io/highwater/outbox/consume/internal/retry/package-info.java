/// Queues records in key order until a retry is due or a worker is free, while the consumer continues to read.
@NullMarked
package io.highwater.outbox.consume.internal.retry;

import org.jspecify.annotations.NullMarked;
