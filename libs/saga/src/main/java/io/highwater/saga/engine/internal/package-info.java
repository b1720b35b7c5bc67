/// Types for `ForEach` elements that the engine shares with the rest of the library. Not for use by applications.
@NullMarked
package io.highwater.saga.engine.internal;

import org.jspecify.annotations.NullMarked;
