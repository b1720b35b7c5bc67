/// Scheduled messages: their table, and the poller that moves them into the outbox when they are due.
@NullMarked
package io.highwater.outbox.internal.scheduling;

import org.jspecify.annotations.NullMarked;
