/// The interface for requests to other nodes. The connections are implemented in `server.net`.
@NullMarked
package io.highwater.broker.server.runtime.peer;

import org.jspecify.annotations.NullMarked;
