/// A library that lends books, and announces each loan and its end.
@NullMarked
package io.highwater.examples.loans;

import org.jspecify.annotations.NullMarked;
