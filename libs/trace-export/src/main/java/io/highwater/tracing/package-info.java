/// Where the spans of the services and the relay go.
@NullMarked
package io.highwater.tracing;

import org.jspecify.annotations.NullMarked;
