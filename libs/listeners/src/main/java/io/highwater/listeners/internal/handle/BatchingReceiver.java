package io.highwater.listeners.internal.handle;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.consume.Receiver;
import java.util.List;
import java.util.Optional;

/// A receiver of the libraries that can take some of the waiting messages in one transaction. It passes the others on
/// to [#handle], and so all of them if that transaction fails. A batch may therefore run no code with side effects.
public interface BatchingReceiver extends Receiver {

    /// A decoded message.
    record Message(Object payload, Envelope envelope) {}

    /// The work of one transaction.
    @FunctionalInterface
    interface Batch {

        /// Is called in the order of the messages, and must write nothing. The work that it returns runs at once,
        /// in the message's scope, unless an earlier message with its key was left.
        ///
        /// @return the work for a message, or empty if it needs its own transaction
        Optional<Runnable> take(Message message);
    }

    /// Whether a batch might take this message, as far as that shows without the database.
    boolean mayShare(Message message);

    /// Runs first in the transaction. The messages have one tenant, and may include duplicates.
    Batch begin(List<Message> messages);
}
