/// The log of one partition in Kafka's file formats: append, read, look up, flush, truncate, delete.
///
/// Start at [PartitionLog]. Nothing here creates threads, reads a clock or logs: the caller passes in the time,
/// blocking work is returned as a task, and outcomes are returned or reported to a listener.
@NullMarked
package io.highwater.broker.log;

import org.jspecify.annotations.NullMarked;
