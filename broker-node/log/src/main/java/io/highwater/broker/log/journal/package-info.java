/// The journal of a log directory: makes small appends to many logs durable with one write and one fsync.
///
/// Logs work on [Journal#disk] and know little of it: a segment and the journal together hold what was flushed, and a
/// start copies it back before any log is opened.
@NullMarked
package io.highwater.broker.log.journal;

import org.jspecify.annotations.NullMarked;
