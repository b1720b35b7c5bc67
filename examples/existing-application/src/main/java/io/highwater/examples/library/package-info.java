/// A lending library that was there before the outbox. Only `LoanService` and the events know of Highwater.
@NullMarked
package io.highwater.examples.library;

import org.jspecify.annotations.NullMarked;
