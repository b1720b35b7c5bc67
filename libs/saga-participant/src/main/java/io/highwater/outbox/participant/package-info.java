/// Support for saga participants: executes each step once, however often its command is delivered.
@NullMarked
package io.highwater.outbox.participant;

import org.jspecify.annotations.NullMarked;
