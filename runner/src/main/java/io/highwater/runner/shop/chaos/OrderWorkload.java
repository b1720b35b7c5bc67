package io.highwater.runner.shop.chaos;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.Retry;
import io.highwater.runner.shop.demo.ShopClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Places orders at a steady rate, for customers created for this run. Each request is retried with the same
/// idempotency key, for up to ten minutes.
public final class OrderWorkload {
    private static final int COUNT = 12;
    private static final long LIMIT_CENTS = 1_000_000_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /// The items, ordered round-robin. The unicorn is always out of stock.
    private static final List<String> SKUS = List.of("book", "lamp", "book", "lamp", "book", "unicorn", "lamp");

    /// Order quantities cycle from 1 to this value.
    private static final int MOST_PIECES = 3;

    /// Hundreds of orders wait for a service that is down. All at once, they would time out in the queue for its
    /// connections, and on a slow machine keep it busy with their retries for minutes.
    private static final int MOST_REQUESTS_AT_ONCE = 32;

    private final ShopClient shop;
    private final List<String> names;
    private final Queue<Placed> placed = new ConcurrentLinkedQueue<>();
    private final Retry retry = new Retry(TIMEOUT);
    private final Semaphore requests = new Semaphore(MOST_REQUESTS_AT_ONCE, true);

    /// @param run an id that makes the customer names unique to this run
    public OrderWorkload(ShopClient shop, String run) {
        this.shop = shop;
        this.names = IntStream.range(0, COUNT)
                .mapToObj(i -> "chaos-%s-%s".formatted(run, i))
                .toList();
    }

    /// An order that was accepted with status 201.
    ///
    /// @param end the expected final status, with the reason for a rejection
    public record Placed(String orderId, String userId, String sku, int quantity, String end) {}

    /// Creates the customers. The last has no credit; the first receives SMS, each of which fails twice.
    public void moveIn(String run) throws InterruptedException {
        for (var name : names) {
            shop.setCredit(name, name.equals(names.getLast()) ? 0 : LIMIT_CENTS);
        }
        var digits = Math.floorMod(run.hashCode(), 10_000_000);
        var number = String.format(Locale.ROOT, "+1555%07d", digits);
        shop.choose(names.getFirst(), Map.of("SMS", Map.of("enabled", true, "address", number)));
        shop.failSmsAtFirst(number, 2);
    }

    /// Places orders until `end`, and returns when all have been accepted.
    public void orderUntil(Instant end, int perSecond) throws InterruptedException {
        orderWhile(due -> due.isBefore(end), perSecond);
    }

    /// Like [#orderUntil], but continues while `wanted` accepts the due time of the next order.
    void orderWhile(Predicate<Instant> wanted, int perSecond) throws InterruptedException {
        var begin = Instant.now();
        var orders = new ArrayList<Future<?>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var i = 0; ; i++) {
                var due = begin.plusNanos(i * 1_000_000_000L / perSecond);
                if (!wanted.test(due)) {
                    break;
                }
                var early = Duration.between(Instant.now(), due);
                if (early.isPositive()) {
                    Thread.sleep(early);
                }
                var user = customer(i);
                var sku = SKUS.get(i % SKUS.size());
                var quantity = 1 + i % MOST_PIECES;
                orders.add(threads.submit(() -> {
                    place(user, sku, quantity);
                    return true;
                }));
            }
        }
        for (var order : orders) {
            if (order.state() == Future.State.FAILED) {
                throw new PlatformException(
                        "an order was not accepted: " + order.exceptionNow().getMessage());
            }
        }
    }

    /// Picks an order's customer. The one with failing SMS orders less often, as each message blocks the next.
    private String customer(int order) {
        var turn = order % COUNT;
        return names.get(turn == 0 && order / COUNT % 4 != 0 ? 1 : turn);
    }

    public List<String> names() {
        return names;
    }

    public List<Placed> placed() {
        return List.copyOf(placed);
    }

    /// Returns the number of requests that were retried after no response or a 503.
    int askedAgain() {
        return retry.unanswered();
    }

    private void place(String user, String sku, int quantity) throws InterruptedException {
        var key = UUID.randomUUID();
        var orderId = retry.ask(() -> {
            requests.acquire();
            try {
                return shop.placeOrder(user, sku, quantity, key);
            } finally {
                requests.release();
            }
        });
        placed.add(new Placed(orderId, user, sku, quantity, end(user, sku)));
    }

    private String end(String user, String sku) {
        if (sku.equals("unicorn")) {
            return "REJECTED OUT_OF_STOCK";
        }
        return user.equals(names.getLast()) ? "REJECTED CREDIT_EXCEEDED" : "SHIPPED";
    }
}
