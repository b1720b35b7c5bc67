/// Starts the listeners when their topics exist, and restarts those that stop.
@NullMarked
package io.highwater.listeners.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
