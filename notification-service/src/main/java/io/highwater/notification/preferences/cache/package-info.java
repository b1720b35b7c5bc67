/// The Redis cache of preferences. Short timeouts and a circuit breaker limit the cost of a slow or down Redis.
@NullMarked
package io.highwater.notification.preferences.cache;

import org.jspecify.annotations.NullMarked;
