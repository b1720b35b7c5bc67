package io.highwater.saga.benchmarks.shop;

import java.util.UUID;

/// The saga's data, and the content of each command.
public record PlacedOrder(UUID orderId, String userId, String sku, int quantity, long totalCents) {}
