/// Whether the stream of a source holds every committed row, and how a gap is filled. Pure: the source's shell asks the
/// database and acts.
@NullMarked
package io.highwater.relay.continuity;

import org.jspecify.annotations.NullMarked;
