/// Exports the spans of the services and the relay.
@NullMarked
package io.highwater.tracing;

import org.jspecify.annotations.NullMarked;
