/// The broker's logic, as state machines that take an event and return effects.
///
/// Nothing here opens a file or a socket, starts a thread, reads a clock, creates its own randomness or logs; the
/// caller passes in the time and a random generator. Every rule can therefore be tested in microseconds, and a whole
/// broker can be replayed from one seed.
@NullMarked
package io.highwater.broker.core;

import org.jspecify.annotations.NullMarked;
