/// The network layer: listeners, connections, size-limited frames, responses in request order, and zero-copy file
/// transfers. It reaches the rest of the broker only through the dispatcher.
@NullMarked
package io.highwater.broker.server.net;

import org.jspecify.annotations.NullMarked;
