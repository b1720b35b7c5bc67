/// Reads the declarations of a `@KafkaListener` and its application, and reports the unsupported ones.
@NullMarked
package io.highwater.outbox.consume.internal.endpoint;

import org.jspecify.annotations.NullMarked;
