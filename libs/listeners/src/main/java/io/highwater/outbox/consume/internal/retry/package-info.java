/// Keeps records in the order of their keys until a retry is due or a worker is free, while the consumer reads on.
@NullMarked
package io.highwater.outbox.consume.internal.retry;

import org.jspecify.annotations.NullMarked;
