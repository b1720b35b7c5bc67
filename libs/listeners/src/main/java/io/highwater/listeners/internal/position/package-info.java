/// Detects stalled partitions and lost positions, and reports the records that a listener has missed.
@NullMarked
package io.highwater.listeners.internal.position;

import org.jspecify.annotations.NullMarked;
