package io.highwater.order.ordering;

/// The result of a command to change an order's status.
public sealed interface Transition {
    /// It changed; that is to be published.
    record Changed(StatusChange change) implements Transition {}

    /// It had changed like this before; that change is to be published again.
    record Repeated(StatusChange change) implements Transition {}

    /// It cannot change like this any more, or not yet.
    record Refused(String why) implements Transition {}
}
