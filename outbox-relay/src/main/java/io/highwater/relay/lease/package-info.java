/// Which relay may read a source. A lock in the database decides among the relays of one database, and a claim in
/// the cluster among those that give different databases one name.
@NullMarked
package io.highwater.relay.lease;

import org.jspecify.annotations.NullMarked;
