package io.highwater.console.shop;

import io.highwater.console.access.Operator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/// The order service.
@Component
public final class Orders {
    private final ServiceClient service;

    /// Newest first.
    public record Page(List<Order> orders, @Nullable String nextCursor) {}

    Orders(Environment settings) {
        service = new ServiceClient("order-service", settings);
    }

    /// @param userId "" for all users
    /// @param cursor "" for the newest
    public Page list(Operator operator, String userId, String cursor, int limit) {
        return service.get(
                operator, Page.class, "/orders?userId={user}&cursor={cursor}&limit={limit}", userId, cursor, limit);
    }

    public Order get(Operator operator, UUID id) {
        return service.get(operator, Order.class, "/orders/{id}", id);
    }

    public Order place(Operator operator, String userId, String sku) {
        return service.post(
                operator, Order.class, Map.of("userId", userId, "lines", List.of(new Order.Line(sku, 1))), "/orders");
    }

    public void sendBack(Operator operator, UUID id) {
        service.post(operator, JsonNode.class, Map.of(), "/orders/{id}/return", id);
    }
}
