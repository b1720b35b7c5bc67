package io.highwater.order.ordering.web;

import io.highwater.order.ordering.Cancellation;
import io.highwater.order.ordering.Order;
import io.highwater.order.ordering.OrderStatus;
import java.time.Instant;

/// The outcome of a request to cancel.
///
/// @param byOperator whether an operator asked, and not the customer
/// @param reason the customer's free text; may be empty
/// @param detail an explanation of the outcome, and of the customer's options
record CancellationResource(Outcome outcome, boolean byOperator, String reason, Instant requestedAt, String detail) {
    /// The outcome, derived from the order's status: the saga has either compensated or continued.
    enum Outcome {
        REQUESTED,
        CANCELLED,
        TOO_LATE
    }

    static CancellationResource of(Order order, Cancellation request) {
        var outcome = outcomeFor(order.state().status());
        return new CancellationResource(
                outcome, request.operator() != null, request.reason(), request.requestedAt(), detail(outcome, order));
    }

    private static Outcome outcomeFor(OrderStatus status) {
        return switch (status) {
            case PENDING -> Outcome.REQUESTED;
            case REJECTED -> Outcome.CANCELLED;
            case CONFIRMED, SHIPPED, RETURNING, RETURNED, RETURN_REJECTED -> Outcome.TOO_LATE;
        };
    }

    private static String detail(Outcome outcome, Order order) {
        return switch (outcome) {
            case REQUESTED -> "The order is being stopped, unless its payment was taken before";
            case CANCELLED -> "Nothing was charged or sent";
            case TOO_LATE ->
                "The payment was taken before the request arrived; once the order is shipped it can be returned: "
                        + Links.requestReturn(order.id());
        };
    }
}
