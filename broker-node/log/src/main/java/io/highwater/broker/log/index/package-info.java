/// Kafka's index files, which locate an offset or a timestamp in a segment.
///
/// The offset and time indexes are sparse (one entry about every `index.interval.bytes`) and have no checksum, so a
/// suspect one is rebuilt from the segment. Each is created with its first entry, so an idle partition needs neither a
/// file nor a memory mapping.
@NullMarked
package io.highwater.broker.log.index;

import org.jspecify.annotations.NullMarked;
