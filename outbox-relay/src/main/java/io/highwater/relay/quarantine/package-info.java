/// Lists and resolves quarantined rows. All state is in Kafka topics, so all relays of a cluster show the same rows.
@NullMarked
package io.highwater.relay.quarantine;

import org.jspecify.annotations.NullMarked;
