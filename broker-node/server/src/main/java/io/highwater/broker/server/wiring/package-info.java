/// Turns the configuration into the parts of a node, and names every handler. Only the node itself uses it.
@NullMarked
package io.highwater.broker.server.wiring;

import org.jspecify.annotations.NullMarked;
