/// Applies an input to a stored saga, and stores and publishes the engine's decision.
@NullMarked
package io.highwater.saga.internal.execution;

import org.jspecify.annotations.NullMarked;
