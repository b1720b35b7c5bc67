/// The first stage: spring-kafka's container polls a consumer, which fills the queue.
@NullMarked
package io.highwater.listeners.internal.poll;

import org.jspecify.annotations.NullMarked;
