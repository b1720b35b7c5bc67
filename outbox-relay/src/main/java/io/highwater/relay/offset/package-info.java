/// How far the rows of a source were sent: kept in a file and, with transactions, in the cluster.
@NullMarked
package io.highwater.relay.offset;

import org.jspecify.annotations.NullMarked;
