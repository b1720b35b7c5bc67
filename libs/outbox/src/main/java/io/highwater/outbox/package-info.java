/// Messages that leave if and only if a transaction commits.
///
/// [io.highwater.outbox.Outbox] stores the messages of a transaction in a table of the same database. The relay reads
/// that table from the write-ahead log and publishes it. [io.highwater.outbox.Envelope], its readers and the
/// [io.highwater.outbox.Inbox] are the receiving side of the same format; the listeners library puts them to work.
@NullMarked
package io.highwater.outbox;

import org.jspecify.annotations.NullMarked;
