/// A log directory: one entry of `log.dirs`, with its partitions and its checkpoint and metadata files.
@NullMarked
package io.highwater.broker.log.directory;

import org.jspecify.annotations.NullMarked;
