package io.highwater.listeners.internal.handle;

import io.highwater.outbox.Envelope;

/// What the saga participant library does for messages that reach no handler. It is called in the listener's
/// transaction.
public interface Participant {
    /// For an application without that library.
    Participant NONE = new Participant() {};

    /// Called for a message that the inbox already has, which may be a command whose saga lacks the reply.
    default void repeated(Envelope message) {}

    /// Called for a [CommandWithdrawn], whose subject is the command's id.
    default void withdrawn(Envelope withdrawal) {}
}
