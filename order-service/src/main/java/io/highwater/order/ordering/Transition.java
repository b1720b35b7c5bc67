package io.highwater.order.ordering;

/// What came of telling an order to change.
public sealed interface Transition {
    /// It changed; that is to be announced.
    record Changed(StatusChange change) implements Transition {}

    /// It had changed like this before; that change is to be announced again.
    record Repeated(StatusChange change) implements Transition {}

    /// It cannot change like this any more, or not yet.
    record Refused(String why) implements Transition {}
}
