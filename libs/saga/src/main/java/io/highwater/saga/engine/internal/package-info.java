/// What the engine shares with the rest of the library about the elements of a step. Not for applications.
@NullMarked
package io.highwater.saga.engine.internal;

import org.jspecify.annotations.NullMarked;
