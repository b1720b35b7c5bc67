/// Decides whether a source's stream contains every committed row, and how to fill a gap. Free of I/O: the caller
/// queries the database and acts on the decision.
@NullMarked
package io.highwater.relay.continuity;

import org.jspecify.annotations.NullMarked;
