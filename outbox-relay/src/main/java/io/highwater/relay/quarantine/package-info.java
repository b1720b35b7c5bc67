/// The rows that could not be sent, as an operator sees them, and the decisions about them. The topics are the only
/// store, so all relays of a cluster show the same.
@NullMarked
package io.highwater.relay.quarantine;

import org.jspecify.annotations.NullMarked;
