/// Wraps provider calls in a bulkhead, a rate limiter, a circuit breaker and a time limiter.
@NullMarked
package io.highwater.notification.channel.resilience;

import org.jspecify.annotations.NullMarked;
