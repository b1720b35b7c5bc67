/// Routes, sends and quarantines change events, independently of how the engine is run.
@NullMarked
package io.highwater.relay.forwarding;

import org.jspecify.annotations.NullMarked;
