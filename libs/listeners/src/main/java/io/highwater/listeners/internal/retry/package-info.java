/// The fifth stage: a failed record waits out an outage, is retried, or becomes a dead letter.
@NullMarked
package io.highwater.listeners.internal.retry;

import org.jspecify.annotations.NullMarked;
