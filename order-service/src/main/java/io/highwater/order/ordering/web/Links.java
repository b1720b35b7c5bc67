package io.highwater.order.ordering.web;

import java.util.UUID;

/// Formats a customer's possible next requests as HTTP method and path, for problem responses and resources.
final class Links {
    private Links() {}

    static String cancel(UUID order) {
        return "POST /orders/%s/cancel".formatted(order);
    }

    static String requestReturn(UUID order) {
        return "POST /orders/%s/return".formatted(order);
    }
}
