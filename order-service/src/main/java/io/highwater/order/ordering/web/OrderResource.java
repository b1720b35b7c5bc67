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

/// An order as its customer sees it. `reason` and `detail` say why it, or its return, was rejected, `trackingNumber`
/// where it is, `cancellation` what became of the request to cancel it.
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

    /// When it reached a status.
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
                order.cancelled()
                        .map(request -> CancellationResource.of(order, request))
                        .orElse(null),
                order.history().stream()
                        .map(change -> new Step(change.status(), change.at()))
                        .toList());
    }

    /// Why the shop said no.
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
