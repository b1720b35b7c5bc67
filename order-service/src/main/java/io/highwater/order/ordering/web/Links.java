package io.highwater.order.ordering.web;

import java.util.UUID;

/// What a customer can do next, as problems and resources name it: method and path.
final class Links {
    private Links() {}

    static String cancel(UUID order) {
        return "POST /orders/%s/cancel".formatted(order);
    }

    static String requestReturn(UUID order) {
        return "POST /orders/%s/return".formatted(order);
    }
}
