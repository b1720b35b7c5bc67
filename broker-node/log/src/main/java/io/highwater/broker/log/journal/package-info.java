/// The journal of a log directory, which makes small appends to many logs durable with one write and one fsync.
///
/// Logs use it mostly transparently through [Journal#disk]: a segment and the journal together hold the flushed data,
/// and startup replays the journal into the segments before any log is opened.
@NullMarked
package io.highwater.broker.log.journal;

import org.jspecify.annotations.NullMarked;
