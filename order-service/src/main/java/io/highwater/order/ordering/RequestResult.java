package io.highwater.order.ordering;

/// The result of a customer's request to cancel or return an order.
public sealed interface RequestResult {
    /// The request was recorded, and its event must be published to the saga.
    record Accepted(Order order) implements RequestResult {}

    /// The request was recorded earlier, so nothing changes.
    record Duplicate(Order order) implements RequestResult {}

    /// The order's status does not allow the request.
    record Refused(OrderStatus status, String why, Alternative alternative) implements RequestResult {}

    /// The action that the customer can take instead of a refused request.
    enum Alternative {
        NONE,
        CANCEL,
        RETURN,
        RETURN_ONCE_SHIPPED
    }
}
