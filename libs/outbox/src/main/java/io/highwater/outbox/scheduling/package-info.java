/// Recurring messages, and the operator's view of all scheduled messages.
@NullMarked
package io.highwater.outbox.scheduling;

import org.jspecify.annotations.NullMarked;
