/// The Kafka clients of the listeners, and their settings.
@NullMarked
package io.highwater.listeners.internal.client;

import org.jspecify.annotations.NullMarked;
