package io.highwater.order.ordering;

import io.highwater.order.ordering.OrderState.Confirmed;
import io.highwater.order.ordering.OrderState.Pending;
import io.highwater.order.ordering.OrderState.Rejected;
import io.highwater.order.ordering.OrderState.ReturnRejected;
import io.highwater.order.ordering.OrderState.Returned;
import io.highwater.order.ordering.OrderState.Returning;
import io.highwater.order.ordering.OrderState.Shipped;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import org.jspecify.annotations.Nullable;

/// Maps an order's state to columns. Columns that do not apply to the status are `null`.
@Embeddable
record OrderStateColumns(
        @Enumerated(EnumType.STRING) OrderStatus status,
        @Nullable String reason,
        @Nullable String detail,
        @Nullable String trackingNumber) {
    static OrderStateColumns of(OrderState state) {
        var status = state.status();
        return switch (state) {
            case Pending _, Confirmed _ -> new OrderStateColumns(status, null, null, null);
            case Rejected(var reason, var detail) -> new OrderStateColumns(status, reason, detail, null);
            case Shipped(var tracking) -> new OrderStateColumns(status, null, null, tracking);
            case Returning(var tracking, var why) -> new OrderStateColumns(status, null, why, tracking);
            case Returned(var tracking, var why) -> new OrderStateColumns(status, null, why, tracking);
            case ReturnRejected(var tracking, var reason, var detail) ->
                new OrderStateColumns(status, reason, detail, tracking);
        };
    }

    OrderState toState() {
        var tracking = orEmpty(trackingNumber);
        return switch (status) {
            case PENDING -> new Pending();
            case CONFIRMED -> new Confirmed();
            case REJECTED -> new Rejected(orEmpty(reason), orEmpty(detail));
            case SHIPPED -> new Shipped(tracking);
            case RETURNING -> new Returning(tracking, orEmpty(detail));
            case RETURNED -> new Returned(tracking, orEmpty(detail));
            case RETURN_REJECTED -> new ReturnRejected(tracking, orEmpty(reason), orEmpty(detail));
        };
    }

    private static String orEmpty(@Nullable String value) {
        return value == null ? "" : value;
    }
}
