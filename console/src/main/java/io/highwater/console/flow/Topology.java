package io.highwater.console.flow;

import io.highwater.contracts.Topics;
import java.util.List;
import java.util.Optional;

/// Who writes and who reads which topic. The order is that of the map, in which no two edges cross.
public final class Topology {
    public static final String RELAY = "outbox-relay";
    public static final String NOTIFICATIONS = "notification-service";

    static final String ORDERS = "order-service";
    static final String SAGAS = "saga-orchestrator";
    static final String INSIGHTS = "order-insights";

    private static final String INVENTORY = "inventory-service";
    private static final String PAYMENTS = "payment-service";
    private static final String WORKER = "notification-dead-letter-worker";

    public static final List<Outbox> OUTBOXES = List.of(
            new Outbox(ORDERS, "orders", List.of(Topics.ORDERS_EVENTS)),
            new Outbox(INVENTORY, "inventory", List.of(Topics.INVENTORY_EVENTS, Topics.SAGA_REPLIES)),
            new Outbox(PAYMENTS, "payments", List.of(Topics.SAGA_REPLIES, Topics.PAYMENT_EVENTS)),
            new Outbox(
                    SAGAS, "sagas", List.of(Topics.ORDER_COMMANDS, Topics.INVENTORY_COMMANDS, Topics.PAYMENT_COMMANDS)),
            new Outbox(NOTIFICATIONS, "notifications", List.of(Topics.NOTIFICATIONS_DLQ, Topics.NOTIFICATIONS_PARKED)));

    public static final List<String> TOPICS = OUTBOXES.stream()
            .flatMap(outbox -> outbox.topics.stream())
            .distinct()
            .toList();

    public static final List<Subscription> SUBSCRIPTIONS = List.of(
            new Subscription(INSIGHTS, Topics.ORDERS_EVENTS),
            new Subscription(NOTIFICATIONS, Topics.ORDERS_EVENTS),
            new Subscription(INVENTORY, Topics.ORDERS_EVENTS),
            new Subscription(SAGAS, Topics.ORDERS_EVENTS),
            new Subscription(SAGAS, Topics.SAGA_REPLIES),
            new Subscription(ORDERS, Topics.ORDER_COMMANDS),
            new Subscription(INVENTORY, Topics.INVENTORY_COMMANDS),
            new Subscription(PAYMENTS, Topics.PAYMENT_COMMANDS),
            new Subscription(WORKER, Topics.NOTIFICATIONS_DLQ));

    /// @param name of the database, and of its source in the relay
    public record Outbox(String service, String name, List<String> topics) {}

    /// A process and a topic that it reads.
    public record Subscription(String process, String topic) {
        /// A group has the name of its process. The insights add the number of their generation.
        boolean isReadBy(String group) {
            return process.equals(INSIGHTS) ? group.startsWith(INSIGHTS + "-") : group.equals(process);
        }
    }

    private Topology() {}

    /// Empty for a group of another application.
    static List<String> topicsOf(String group) {
        return SUBSCRIPTIONS.stream()
                .filter(subscription -> subscription.isReadBy(group))
                .map(Subscription::topic)
                .toList();
    }

    /// Empty for a process without a database.
    static Optional<Outbox> outboxOf(String process) {
        String owner = process.equals(WORKER) ? NOTIFICATIONS : process;
        return OUTBOXES.stream().filter(outbox -> outbox.service.equals(owner)).findAny();
    }
}
