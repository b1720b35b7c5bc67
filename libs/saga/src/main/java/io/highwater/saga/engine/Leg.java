package io.highwater.saga.engine;

/// Which way an exchange leads.
public enum Leg {
    /// A step's own command.
    ACTION,
    /// A step is compensated.
    COMPENSATION,
    /// All is compensated; the service that started the saga is told.
    REJECTION
}
