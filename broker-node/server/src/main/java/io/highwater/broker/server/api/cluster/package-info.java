/// Handlers of the cluster APIs: nodes, quorum, coordinators, producers and log directories.
@NullMarked
package io.highwater.broker.server.api.cluster;

import org.jspecify.annotations.NullMarked;
