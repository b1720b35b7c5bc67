package io.highwater.runner.shop.load;

import io.highwater.runner.WrongResultException;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.load.ResourceUsage;
import io.highwater.runner.load.Round;
import io.highwater.runner.load.Rounds;
import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.shop.demo.ShopClient;
import io.highwater.runner.workload.Wording;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/// Places the orders of each round, and follows each to its final notification.
///
/// Thread-safety: none.
public final class OrderRounds implements Rounds {
    /// How long to wait for an order to finish. On a slow machine or after a kill, the last is behind most others.
    private static final Duration TIMEOUT = Duration.ofMinutes(6);

    /// Rare, because each poll is a transaction that counts as part of the orders' work.
    private static final long POLL_MS = 1_000;

    private static final String SHIPPED = "OrderShipped";
    private static final String REJECTED = "OrderRejected";

    /// The maximum number of orders broken down into stages; each needs three more requests.
    private static final int SAMPLE = 400;

    private final RetryingShopClient shop;
    private final LoadGenerator orders;
    private final StockAudit stock;
    private final boolean audit;
    private final Map<String, Integer> shippedBySku = new HashMap<>();

    /// @param audit whether to check in the end that the shipped stock equals the ordered quantities
    public OrderRounds(Addresses addresses, boolean audit) throws InterruptedException {
        var client = new ShopClient(addresses);
        this.shop = new RetryingShopClient(client);
        this.orders = new LoadGenerator(shop);
        this.stock = new StockAudit(client, LoadGenerator.SKUS);
        this.audit = audit;
    }

    @Override
    public Wording wording() {
        return ShopServices.ORDERS;
    }

    @Override
    public int conclude(PrintStream out) throws InterruptedException {
        if (shop.askedAgain() > 0) {
            out.printf("%s requests got no answer, or 503, and were made again%n", shop.askedAgain());
        }
        if (audit) {
            stock.expect(shippedBySku, out);
        }
        return 0;
    }

    @Override
    public Round run(int rate, Duration duration, Supplier<ResourceUsage> consumption) throws InterruptedException {
        var before = consumption.get();
        var placed = orders.place(rate, duration);
        long refused = rate * duration.toSeconds() - placed.size();
        if (placed.isEmpty()) {
            throw new WrongResultException("admission control refused all %s orders".formatted(refused));
        }
        var end = Instant.now();
        awaitNews(placed.getLast());
        var after = consumption.get();
        var times = new LinkedHashMap<String, List<Duration>>();
        var stages = new LinkedHashMap<String, List<Duration>>();
        int rejected = 0;
        long late = 0;
        var last = end;
        for (var i = 0; i < placed.size(); i++) {
            var order = placed.get(i);
            var news = awaitNews(order);
            add(times, "POST to its answer", order.toAnswer());
            add(times, "POST to the first notification", Duration.between(order.due(), sent(news, "OrderPlaced")));
            if (hasNews(news, REJECTED)) {
                rejected++;
                continue;
            }
            shippedBySku.merge(order.sku(), 1, Integer::sum);
            var shipped = sent(news, SHIPPED);
            add(times, "POST to the notification that it is shipped", Duration.between(order.due(), shipped));
            last = shipped.isAfter(last) ? shipped : last;
            if (shipped.isAfter(end) && order.due().plus(Round.USUAL).isBefore(end)) {
                late++;
            }
            if (i % Math.ceilDiv(placed.size(), SAMPLE) == 0) {
                LatencyBreakdown.of(order.due(), shop.order(order.orderId()), shop.saga(order.orderId()), news)
                        .stages()
                        .forEach((stage, time) -> add(stages, stage, time));
            }
        }
        stages.forEach((stage, sample) -> times.put("    " + stage, sample));
        int throughput =
                Round.throughput(placed.size() - rejected, placed.getFirst().due(), last);
        return new Round(rate, placed.size(), refused, rejected, late, throughput, times, before, after);
    }

    private static void add(Map<String, List<Duration>> times, String what, Duration time) {
        times.computeIfAbsent(what, _ -> new ArrayList<>()).add(time);
    }

    private static boolean hasNews(List<JsonNode> deliveries, String event) {
        return deliveries.stream()
                .anyMatch(delivery -> delivery.path("type").asString("").startsWith(event));
    }

    private static Instant sent(List<JsonNode> deliveries, String event) {
        return LatencyBreakdown.time(LatencyBreakdown.firstNews(deliveries, event), "sentAt");
    }

    /// Waits until the order has a final notification and all its deliveries are sent, and returns them.
    private List<JsonNode> awaitNews(PlacedOrder order) throws InterruptedException {
        var giveUpAt = Instant.now().plus(TIMEOUT);
        while (Instant.now().isBefore(giveUpAt)) {
            var deliveries = shop.deliveries(order.orderId());
            if ((hasNews(deliveries, SHIPPED) || hasNews(deliveries, REJECTED))
                    && deliveries.stream()
                            .allMatch(delivery ->
                                    delivery.path("status").asString("").equals("SENT"))) {
                return deliveries;
            }
            Thread.sleep(POLL_MS);
        }
        throw new WrongResultException("no final notification was sent for order %s within %s minutes"
                .formatted(order.orderId(), TIMEOUT.toMinutes()));
    }
}
