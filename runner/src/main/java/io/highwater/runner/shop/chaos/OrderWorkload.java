package io.highwater.runner.shop.chaos;

import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.shop.demo.ShopClient;
import io.highwater.runner.workload.Verdict;
import io.highwater.runner.workload.Wording;
import io.highwater.runner.workload.Workload;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

/// Places orders for customers created for this run, and lets an [InvariantChecker] check what became of them.
public final class OrderWorkload implements Workload {
    private static final int COUNT = 12;
    private static final long LIMIT_CENTS = 1_000_000_000;

    /// The items, ordered round-robin. The unicorn is always out of stock.
    private static final List<String> SKUS = List.of("book", "lamp", "book", "lamp", "book", "unicorn", "lamp");

    /// Order quantities cycle from 1 to this value.
    private static final int MOST_PIECES = 3;

    private final ShopClient shop;
    private final InvariantChecker checker;
    private final String run = Long.toString(Instant.now().getEpochSecond(), Character.MAX_RADIX);
    private final List<String> names = IntStream.range(0, COUNT)
            .mapToObj(i -> "chaos-%s-%s".formatted(run, i))
            .toList();
    private final Queue<Placed> placed = new ConcurrentLinkedQueue<>();

    /// @param cluster the Kafka client properties
    public OrderWorkload(ShopClient shop, Map<String, Object> cluster) {
        this.shop = shop;
        this.checker = new InvariantChecker(shop, cluster);
    }

    /// An order that was accepted with status 201.
    ///
    /// @param end the expected final status, with the reason for a rejection
    public record Placed(String orderId, String userId, String sku, int quantity, String end) {}

    @Override
    public Wording wording() {
        return ShopServices.ORDERS;
    }

    /// Creates the customers. The last has no credit; the first receives SMS, each of which fails twice.
    @Override
    public void open() throws InterruptedException {
        for (var name : names) {
            shop.setCredit(name, name.equals(names.getLast()) ? 0 : LIMIT_CENTS);
        }
        var digits = Math.floorMod(run.hashCode(), 10_000_000);
        var number = String.format(Locale.ROOT, "+1555%07d", digits);
        shop.choose(names.getFirst(), Map.of("SMS", Map.of("enabled", true, "address", number)));
        shop.failSmsAtFirst(number, 2);
        checker.open();
    }

    @Override
    public void perform(int number, UUID key) throws InterruptedException {
        var user = customer(number);
        var sku = SKUS.get(number % SKUS.size());
        var quantity = 1 + number % MOST_PIECES;
        placed.add(new Placed(shop.placeOrder(user, sku, quantity, key), user, sku, quantity, end(user, sku)));
    }

    @Override
    public List<Verdict> check() throws InterruptedException {
        return checker.check(placed(), names);
    }

    @Override
    public List<String> remarks() {
        return List.of("they ended %s; %s messages may have arrived twice, and say so; %s deadlines fired"
                .formatted(checker.ends(), checker.possibleDuplicates(), checker.firedDeadlines()));
    }

    /// Picks an order's customer. The one with failing SMS orders less often, as each message blocks the next.
    private String customer(int order) {
        var turn = order % COUNT;
        return names.get(turn == 0 && order / COUNT % 4 != 0 ? 1 : turn);
    }

    public List<Placed> placed() {
        return List.copyOf(placed);
    }

    private String end(String user, String sku) {
        if (sku.equals("unicorn")) {
            return "REJECTED OUT_OF_STOCK";
        }
        return user.equals(names.getLast()) ? "REJECTED CREDIT_EXCEEDED" : "SHIPPED";
    }
}
