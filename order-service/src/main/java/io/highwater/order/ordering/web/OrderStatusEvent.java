package io.highwater.order.ordering.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.highwater.order.ordering.Order;
import io.highwater.order.ordering.OrderStatus;
import io.highwater.order.ordering.StatusChange;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A server-sent event for one status change of an order, with the data that belongs to that status.
@JsonInclude(JsonInclude.Include.NON_NULL)
record OrderStatusEvent(
        UUID orderId,
        OrderStatus status,
        Instant at,
        @Nullable String reason,
        @Nullable String detail,
        @Nullable String trackingNumber) {
    static OrderStatusEvent of(Order order, StatusChange change) {
        var resource = OrderResource.of(order);
        var isLatest = change.equals(order.latestChange());
        return new OrderStatusEvent(
                order.id(),
                change.status(),
                change.at(),
                isLatest ? resource.reason() : null,
                isLatest ? resource.detail() : null,
                change.status() == OrderStatus.SHIPPED ? resource.trackingNumber() : null);
    }
}
