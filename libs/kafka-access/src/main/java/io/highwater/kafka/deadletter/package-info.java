/// Dead letters in Kafka, for the command, the console and the listeners.
///
/// An operator's redrive or discard is a note in a topic. The application that failed reads the note, hands the dead
/// letter to its own listener, and answers with another note, so the original topic is never written. The [Ledger] is
/// the sum of the notes. Start reading at [DeadLetterOperations].
@NullMarked
package io.highwater.kafka.deadletter;

import org.jspecify.annotations.NullMarked;
