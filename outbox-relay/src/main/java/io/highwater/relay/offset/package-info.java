/// Stores each source's offset in a file and, with transactions, in the cluster.
@NullMarked
package io.highwater.relay.offset;

import org.jspecify.annotations.NullMarked;
