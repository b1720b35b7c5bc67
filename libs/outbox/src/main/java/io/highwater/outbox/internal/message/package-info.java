/// Reads and writes envelopes and payloads, and knows the message that a thread is handling.
@NullMarked
package io.highwater.outbox.internal.message;

import org.jspecify.annotations.NullMarked;
