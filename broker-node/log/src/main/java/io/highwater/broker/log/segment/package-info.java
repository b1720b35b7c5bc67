/// Log segments: the file of record batches, its two indexes, and the file slices that are sent to sockets.
@NullMarked
package io.highwater.broker.log.segment;

import org.jspecify.annotations.NullMarked;
