/// The Kafka Connect transformation that relays an outbox.
@NullMarked
package io.highwater.router;

import org.jspecify.annotations.NullMarked;
