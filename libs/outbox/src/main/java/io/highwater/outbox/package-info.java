/// A transactional outbox: messages are published if and only if their transaction commits.
///
/// [io.highwater.outbox.Outbox] stores the messages of a transaction in a table of the same database. The relay reads
/// that table from the write-ahead log and publishes it. [io.highwater.outbox.Envelope], its readers and the
/// [io.highwater.outbox.Inbox] are the receiving side of the same format, which the listeners library uses.
@NullMarked
package io.highwater.outbox;

import org.jspecify.annotations.NullMarked;
