package io.highwater.console.shop;

import io.highwater.console.access.Operator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;

/// The REST client of the order service.
@HttpExchange("/orders")
public interface OrderClient {
    /// A page of orders, newest first.
    record Page(List<Order> orders, @Nullable String nextCursor) {}

    /// The request body for placing an order.
    record NewOrder(String userId, List<Order.Line> lines) {}

    /// Why an order is cancelled or returned, in at most 500 characters. With `operator`, the customer does not see it.
    record ReasonRequest(String reason, String operator) {}

    /// @param userId empty for all users
    /// @param cursor empty for the first page
    @GetExchange
    Page list(Operator operator, @RequestParam String userId, @RequestParam String cursor, @RequestParam int limit);

    /// Lists the orders of all users that have the given status.
    @GetExchange
    Page inStatus(Operator operator, @RequestParam String status, @RequestParam String cursor, @RequestParam int limit);

    /// @param shortId see [Order#shortId]
    @GetExchange
    Page byShortId(
            Operator operator, @RequestParam String shortId, @RequestParam String cursor, @RequestParam int limit);

    @GetExchange("/{id}")
    Order get(Operator operator, @PathVariable UUID id);

    @PostExchange
    Order place(Operator operator, @RequestHeader("Idempotency-Key") UUID key, @RequestBody NewOrder order);

    @PostExchange("/{id}/cancel")
    Order cancel(Operator operator, @PathVariable UUID id, @RequestBody ReasonRequest request);

    @PostExchange("/{id}/return")
    Order sendBack(Operator operator, @PathVariable UUID id, @RequestBody ReasonRequest request);
}
