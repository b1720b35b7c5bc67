/// Creates the outbox's daily partitions, and drops those that the relay has sent.
@NullMarked
package io.highwater.outbox.internal.housekeeping;

import org.jspecify.annotations.NullMarked;
