package io.highwater.order.ordering;

/// The result of a customer's request to cancel or return an order.
public sealed interface RequestResult {
    /// Noted; the saga is to be asked.
    record Accepted(Order order) implements RequestResult {}

    /// Noted before; nothing is left to do.
    record Duplicate(Order order) implements RequestResult {}

    /// Not possible in this status.
    record Refused(OrderStatus status, String why, Alternative alternative) implements RequestResult {}

    /// What the customer can do instead.
    enum Alternative {
        NONE,
        CANCEL,
        RETURN,
        RETURN_ONCE_SHIPPED
    }
}
