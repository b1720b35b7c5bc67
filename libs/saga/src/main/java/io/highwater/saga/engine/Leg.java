package io.highwater.saga.engine;

/// The phase of a saga that a command belongs to.
public enum Leg {
    /// A step's own command.
    ACTION,
    /// The command that undoes a step.
    COMPENSATION,
    /// The final command after all compensations, which notifies the service that started the saga.
    REJECTION
}
