/// Reads the declarations of a `@KafkaListener` and its application, and refuses the unsupported ones.
@NullMarked
package io.highwater.listeners.internal.endpoint;

import org.jspecify.annotations.NullMarked;
