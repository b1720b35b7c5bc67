/// Starts the listeners when their topics exist, and restarts those that stop.
@NullMarked
package io.highwater.outbox.consume.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
