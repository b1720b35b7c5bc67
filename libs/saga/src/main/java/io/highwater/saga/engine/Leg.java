package io.highwater.saga.engine;

/// The phase of a saga that a command belongs to.
public enum Leg {
    /// A step's own command.
    ACTION,
    /// A step is compensated.
    COMPENSATION,
    /// All is compensated; the service that started the saga is told.
    REJECTION
}
