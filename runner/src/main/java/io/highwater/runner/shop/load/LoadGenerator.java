package io.highwater.runner.shop.load;

import io.highwater.runner.workload.SteadyRate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Places orders at a steady rate, rotating through many customers.
final class LoadGenerator {
    private static final int CUSTOMERS = 500;
    static final List<String> SKUS = List.of("book", "lamp");

    private final RetryingShopClient shop;

    /// An id that gives each run new customers, so that none runs out of credit.
    private final String run = Long.toString(Instant.now().getEpochSecond(), Character.MAX_RADIX);

    LoadGenerator(RetryingShopClient shop) {
        this.shop = shop;
    }

    /// Places the orders, waits for all responses, and returns the accepted orders.
    List<PlacedOrder> place(int perSecond, Duration duration) throws InterruptedException {
        return new SteadyRate(perSecond)
                        .run(
                                duration,
                                (i, due) -> place(
                                        "load-%s-%s".formatted(run, i % CUSTOMERS), SKUS.get(i % SKUS.size()), due))
                        .stream()
                        .flatMap(Optional::stream)
                        .toList();
    }

    private Optional<PlacedOrder> place(String customer, String sku, Instant due) throws InterruptedException {
        return shop.placeOrder(customer, sku)
                .map(orderId -> new PlacedOrder(orderId, sku, due, Duration.between(due, Instant.now())));
    }
}
