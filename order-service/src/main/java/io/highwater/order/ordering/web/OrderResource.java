package io.highwater.order.ordering.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.highwater.order.ordering.Line;
import io.highwater.order.ordering.Order;
import io.highwater.order.ordering.OrderState;
import io.highwater.order.ordering.OrderState.Sent;
import io.highwater.order.ordering.OrderStatus;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The JSON representation of an order. `reason` and `detail` explain why the order or its return was rejected,
/// `trackingNumber` is set once it is shipped, and `cancellation` is the outcome of a request to cancel.
@JsonInclude(JsonInclude.Include.NON_NULL)
record OrderResource(
        UUID orderId,
        String userId,
        OrderStatus status,
        @Nullable String reason,
        @Nullable String detail,
        long totalCents,
        List<Line> lines,
        Instant placedAt,
        @Nullable String trackingNumber,
        @Nullable CancellationResource cancellation,
        List<Step> history) {

    /// A status, and the time at which the order reached it.
    record Step(OrderStatus status, Instant at) {}

    static OrderResource of(Order order) {
        var refusal = Refusal.of(order.state());
        return new OrderResource(
                order.id(),
                order.userId(),
                order.state().status(),
                refusal == null ? null : refusal.reason(),
                refusal == null ? null : refusal.detail(),
                order.totalCents(),
                order.lines(),
                order.placedAt(),
                order.state() instanceof Sent sent ? sent.trackingNumber() : null,
                order.cancellation()
                        .map(request -> CancellationResource.of(order, request))
                        .orElse(null),
                order.history().stream()
                        .map(change -> new Step(change.status(), change.at()))
                        .toList());
    }

    /// The reason why an order or its return was rejected.
    private record Refusal(String reason, String detail) {
        static @Nullable Refusal of(OrderState state) {
            return switch (state) {
                case OrderState.Rejected(var reason, var detail) -> new Refusal(reason, detail);
                case OrderState.ReturnRejected(var _, var reason, var detail) -> new Refusal(reason, detail);
                case OrderState.Pending _,
                        OrderState.Confirmed _,
                        OrderState.Shipped _,
                        OrderState.Returning _,
                        OrderState.Returned _ -> null;
            };
        }
    }
}
