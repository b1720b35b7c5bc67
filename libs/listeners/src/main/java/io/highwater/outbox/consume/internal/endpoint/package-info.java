/// Reads what a `@KafkaListener` and its application declare, and refuses or warns of what a typed
/// listener cannot honour.
@NullMarked
package io.highwater.outbox.consume.internal.endpoint;

import org.jspecify.annotations.NullMarked;
