/// A work queue with spring-kafka's share listener.
@NullMarked
package io.highwater.examples.queue;

import org.jspecify.annotations.NullMarked;
