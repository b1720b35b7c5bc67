/// Stores the results of requests with an `Idempotency-Key`.
@NullMarked
package io.highwater.outbox.web.internal.idempotency;

import org.jspecify.annotations.NullMarked;
