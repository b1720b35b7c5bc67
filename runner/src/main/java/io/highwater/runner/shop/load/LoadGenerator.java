package io.highwater.runner.shop.load;

import io.highwater.runner.shop.demo.DemoException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Places orders at a steady rate, rotating through many customers. The load is open-loop: an order is due regardless
/// of earlier responses, and its latency counts from its due time, so that overload shows in the results.
final class LoadGenerator {
    private static final int CUSTOMERS = 500;
    static final List<String> SKUS = List.of("book", "lamp");

    /// The limit on concurrent requests. Thousands would time out, and fill the runner's heap.
    private static final int CONNECTIONS = 32;

    private final RetryingShopClient shop;

    /// An id that gives each run new customers, so that none runs out of credit.
    private final String run = Long.toString(Instant.now().getEpochSecond(), Character.MAX_RADIX);

    LoadGenerator(RetryingShopClient shop) {
        this.shop = shop;
    }

    /// Places the orders, waits for all responses, and returns the accepted orders.
    List<PlacedOrder> place(int perSecond, Duration duration) throws InterruptedException {
        var begin = Instant.now();
        var orders = new ArrayList<Future<Optional<PlacedOrder>>>();
        try (var customers = Executors.newFixedThreadPool(CONNECTIONS)) {
            for (var i = 0; i < perSecond * duration.toSeconds(); i++) {
                var due = begin.plusNanos(i * 1_000_000_000L / perSecond);
                var early = Duration.between(Instant.now(), due);
                if (early.isPositive()) {
                    Thread.sleep(early);
                }
                var customer = "load-%s-%s".formatted(run, i % CUSTOMERS);
                var sku = SKUS.get(i % SKUS.size());
                orders.add(customers.submit(() -> place(customer, sku, due)));
            }
        }
        return orders.stream()
                .map(LoadGenerator::accepted)
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<PlacedOrder> place(String customer, String sku, Instant due) throws InterruptedException {
        return shop.placeOrder(customer, sku)
                .map(orderId -> new PlacedOrder(orderId, sku, due, Duration.between(due, Instant.now())));
    }

    private static Optional<PlacedOrder> accepted(Future<Optional<PlacedOrder>> order) {
        if (order.state() == Future.State.SUCCESS) {
            return order.resultNow();
        }
        throw new DemoException(
                "an order was not accepted: " + order.exceptionNow().getMessage());
    }
}
