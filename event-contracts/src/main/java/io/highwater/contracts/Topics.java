package io.highwater.contracts;

import java.util.List;

/// Names of the platform's topics. Each constant documents the record key of its topic.
public final class Topics {
    /// Key: user id, so that one user's events and one order's events stay in order.
    public static final String ORDERS_EVENTS = "orders_events";

    /// Key: saga id.
    public static final String ORDER_COMMANDS = "order_commands";

    /// Key: saga id.
    public static final String INVENTORY_COMMANDS = "inventory_commands";

    /// Key: SKU.
    public static final String INVENTORY_EVENTS = "inventory_events";

    /// Key: saga id.
    public static final String PAYMENT_COMMANDS = "payment_commands";

    /// Key: user id.
    public static final String PAYMENT_EVENTS = "payment_events";

    /// Key: saga id.
    public static final String SAGA_REPLIES = "saga_replies";

    /// Key: user id. Notification deliveries that failed and will be retried later.
    public static final String NOTIFICATIONS_DLQ = "notifications_dlq";

    /// Key: user id. Notification deliveries that were abandoned, with the history of their attempts.
    public static final String NOTIFICATIONS_PARKED = "notifications_parked";

    /// Key: user id. The topic exists only with `highwater.reviews.enabled=true`.
    public static final String REVIEW_REQUESTS = "review_requests";

    private Topics() {}

    /// Returns the topics that always exist, which excludes [#REVIEW_REQUESTS].
    public static List<String> all() {
        return List.of(
                ORDERS_EVENTS,
                ORDER_COMMANDS,
                INVENTORY_COMMANDS,
                PAYMENT_COMMANDS,
                SAGA_REPLIES,
                INVENTORY_EVENTS,
                PAYMENT_EVENTS,
                NOTIFICATIONS_DLQ,
                NOTIFICATIONS_PARKED);
    }
}
