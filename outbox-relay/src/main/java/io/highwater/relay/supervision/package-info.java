/// Keeps an engine running for each source, and reports why a source is waiting.
@NullMarked
package io.highwater.relay.supervision;

import org.jspecify.annotations.NullMarked;
