/// Keeps an engine running for each source, and reports what it waits for.
@NullMarked
package io.highwater.relay.supervision;

import org.jspecify.annotations.NullMarked;
