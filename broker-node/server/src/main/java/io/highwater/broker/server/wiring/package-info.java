/// Builds a node's components and request handlers from the configuration. Internal to the node.
@NullMarked
package io.highwater.broker.server.wiring;

import org.jspecify.annotations.NullMarked;
