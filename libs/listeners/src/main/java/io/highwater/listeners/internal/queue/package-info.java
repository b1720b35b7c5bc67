/// The second stage: a record waits for the turn of its key, and for a worker.
@NullMarked
package io.highwater.listeners.internal.queue;

import org.jspecify.annotations.NullMarked;
