/// Decides which relay may read a source. An advisory lock arbitrates between the relays of one database, and a claim
/// in the cluster between relays that use one source name for different databases.
@NullMarked
package io.highwater.relay.lease;

import org.jspecify.annotations.NullMarked;
