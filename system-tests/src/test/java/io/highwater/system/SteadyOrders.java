package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Five orders a second, or another number, until it is closed. Every fifth is rejected.
final class SteadyOrders implements AutoCloseable {
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final List<String> placed = new ArrayList<>();
    private final String run = UUID.randomUUID().toString();
    private final Shop shop;

    SteadyOrders(Platform platform) {
        this(platform, 5);
    }

    SteadyOrders(Platform platform, int perSecond) {
        shop = Shop.of(platform);
        thread.scheduleAtFixedRate(this::place, 0, 1_000 / perSecond, TimeUnit.MILLISECONDS);
    }

    private void place() {
        try {
            int number = placed.size();
            placed.add(shop.place(run + "-" + number / 3, number % 5 == 0 ? "unicorn" : "book", 1 + number % 2));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Waits for the end of each.
    @Override
    public void close() {
        thread.close();
        placed.forEach(order -> shop.awaitStatus(order, "SHIPPED|REJECTED"));
        System.out.printf("%s orders have ended%n", placed.size());
        assertThat(placed).isNotEmpty();
    }
}
