/// This node's view of the cluster: the committed metadata image that handlers read, and the effective settings.
@NullMarked
package io.highwater.broker.server.runtime.cluster;

import org.jspecify.annotations.NullMarked;
