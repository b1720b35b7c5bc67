/// A lending library that publishes an event for each loan and each return.
@NullMarked
package io.highwater.examples.loans;

import org.jspecify.annotations.NullMarked;
