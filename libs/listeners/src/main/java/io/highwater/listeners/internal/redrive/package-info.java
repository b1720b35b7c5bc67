/// Hands the dead letters that an operator redrives to the listener that failed, and cleans up after them.
@NullMarked
package io.highwater.listeners.internal.redrive;

import org.jspecify.annotations.NullMarked;
