package io.highwater.order.ordering;

/// The result of a command to change an order's status.
public sealed interface Transition {
    /// The status changed, and the change must be published.
    record Changed(StatusChange change) implements Transition {}

    /// The order went through this change earlier, and that change must be published again.
    record Repeated(StatusChange change) implements Transition {}

    /// The order's current status does not allow the change.
    record Refused(String why) implements Transition {}
}
