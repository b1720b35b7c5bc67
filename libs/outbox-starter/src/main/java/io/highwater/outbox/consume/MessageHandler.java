package io.highwater.outbox.consume;

import io.highwater.outbox.Envelope;

/// Handles one type of message inside the listener's transaction.
///
/// An exception rolls the transaction back, and the message is redelivered.
@FunctionalInterface
public interface MessageHandler<T> {
    void handle(T message, Envelope envelope);
}
