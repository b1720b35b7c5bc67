package io.highwater.runner.shop;

import io.highwater.runner.workload.Wording;
/// The names of the shop's services, as used by the demo and the other shop commands.

public final class ShopServices {
    public static final String ORDER = "order-service";
    public static final String INVENTORY = "inventory-service";
    public static final String PAYMENT = "payment-service";
    public static final String SAGA = "saga-orchestrator";
    public static final String NOTIFICATION = "notification-service";
    public static final String DEAD_LETTER_WORKER = "notification-dead-letter-worker";
    public static final String INSIGHTS = "order-insights";

    public static final Wording ORDERS = new Wording("order", "an order", "orders", "shipped");

    private ShopServices() {}
}
