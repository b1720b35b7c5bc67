/// Stores the elements of `ForEach` steps.
@NullMarked
package io.highwater.saga.internal.element;

import org.jspecify.annotations.NullMarked;
