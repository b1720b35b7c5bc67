/// The transformation with which Kafka Connect relays an outbox.
@NullMarked
package io.highwater.router;

import org.jspecify.annotations.NullMarked;
