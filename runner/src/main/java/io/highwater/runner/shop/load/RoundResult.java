package io.highwater.runner.shop.load;

import io.highwater.runner.shop.demo.DemoException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/// The result of a load test round at one rate.
///
/// @param rate the offered rate, in orders per second
/// @param refused the number of orders that admission control rejected
/// @param rejected the orders in `placed` that the shop rejected after a timeout
/// @param late the number of orders still backlogged when the last one was placed
/// @param shipped the throughput in orders per second, from the first due time to the last shipment
/// @param times the latencies of all orders, by milestone
/// @param stages the end-to-end latencies by stage, for a sample of the orders
/// @param before the resource usage before the first order was placed
/// @param after the resource usage after the last order had finished
record RoundResult(
        int rate,
        List<PlacedOrder> placed,
        long refused,
        List<PlacedOrder> rejected,
        long late,
        int shipped,
        Map<String, List<Duration>> times,
        Map<String, List<Duration>> stages,
        ResourceUsage before,
        ResourceUsage after) {
    /// An order that takes longer than this counts as backlogged.
    private static final Duration USUAL = Duration.ofSeconds(2);

    /// How long to wait for an order to finish. On a slow machine or after a kill, the last is behind most others.
    private static final Duration TIMEOUT = Duration.ofMinutes(6);

    /// Rare, because each poll is a transaction that counts as part of the orders' work.
    private static final long POLL_MS = 1_000;

    private static final String SHIPPED = "OrderShipped";
    private static final String REJECTED = "OrderRejected";

    /// The maximum number of orders broken down into stages; each needs three more requests.
    private static final int SAMPLE = 400;

    /// Places the orders, and waits for the final notification of each.
    static RoundResult of(
            int rate,
            Duration duration,
            LoadGenerator orders,
            RetryingShopClient shop,
            Supplier<ResourceUsage> consumption)
            throws InterruptedException {
        var before = consumption.get();
        var placed = orders.place(rate, duration);
        long refused = rate * duration.toSeconds() - placed.size();
        if (placed.isEmpty()) {
            throw new DemoException("admission control refused all %s orders".formatted(refused));
        }
        var end = Instant.now();
        awaitNews(shop, placed.getLast());
        var after = consumption.get();
        var times = new LinkedHashMap<String, List<Duration>>();
        var stages = new LinkedHashMap<String, List<Duration>>();
        var rejected = new ArrayList<PlacedOrder>();
        long late = 0;
        var last = end;
        for (var i = 0; i < placed.size(); i++) {
            var order = placed.get(i);
            var news = awaitNews(shop, order);
            add(times, "POST to its answer", order.toAnswer());
            add(times, "POST to the first notification", Duration.between(order.due(), sent(news, "OrderPlaced")));
            if (hasNews(news, REJECTED)) {
                rejected.add(order);
                continue;
            }
            var shipped = sent(news, SHIPPED);
            add(times, "POST to the notification that it is shipped", Duration.between(order.due(), shipped));
            last = shipped.isAfter(last) ? shipped : last;
            if (shipped.isAfter(end) && order.due().plus(USUAL).isBefore(end)) {
                late++;
            }
            if (i % Math.ceilDiv(placed.size(), SAMPLE) == 0) {
                LatencyBreakdown.of(order.due(), shop.order(order.orderId()), shop.saga(order.orderId()), news)
                        .stages()
                        .forEach((stage, time) -> add(stages, stage, time));
            }
        }
        var all = Duration.between(placed.getFirst().due(), last);
        var perSecond = (int) ((placed.size() - rejected.size()) * 1_000L / Math.max(1, all.toMillis()));
        return new RoundResult(rate, placed, refused, rejected, late, perSecond, times, stages, before, after);
    }

    /// Returns whether the platform could sustain this rate indefinitely.
    boolean isSustained() {
        return refused == 0 && rejected.isEmpty() && late <= placed.size() / 100;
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
    private static List<JsonNode> awaitNews(RetryingShopClient shop, PlacedOrder order) throws InterruptedException {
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
        throw new DemoException("no final notification was sent for order %s within %s minutes"
                .formatted(order.orderId(), TIMEOUT.toMinutes()));
    }
}
