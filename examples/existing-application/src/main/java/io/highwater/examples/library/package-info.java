/// An existing lending library that adopts the outbox. Only `LoanService` and the events depend on Highwater.
@NullMarked
package io.highwater.examples.library;

import org.jspecify.annotations.NullMarked;
