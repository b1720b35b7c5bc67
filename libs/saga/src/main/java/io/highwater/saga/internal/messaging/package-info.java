/// Receives messages, and routes them to their sagas.
@NullMarked
package io.highwater.saga.internal.messaging;

import org.jspecify.annotations.NullMarked;
