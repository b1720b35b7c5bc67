package io.highwater.runner.shop.load;

import io.highwater.runner.directory.Addresses;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.shop.demo.DemoException;
import io.highwater.runner.shop.demo.ShopClient;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// Measures order latency and resource usage at a given rate, or at a low, a high and the maximum sustainable rate.
public final class LoadTest {
    private static final int LOW = 20;
    private static final int BUSY = 100;
    private static final int WARM_UP_SECONDS = 15;

    private final ShopClient client;
    private final RetryingShopClient shop;
    private final LoadGenerator orders;
    private final Optional<RunDirectory> platform;
    private final PrintStream out;
    private final Duration duration;
    private final boolean audit;
    private final Collection<PlacedOrder> shipped = new LinkedHashSet<>();

    /// @param platform the platform whose processes are measured; empty if this runner did not start it
    /// @param duration how long orders are placed at each rate
    /// @param audit whether to check that the shipped stock equals the ordered quantities
    public LoadTest(
            Addresses addresses, Optional<RunDirectory> platform, PrintStream out, Duration duration, boolean audit) {
        this.client = new ShopClient(addresses);
        this.shop = new RetryingShopClient(client);
        this.orders = new LoadGenerator(shop);
        this.platform = platform;
        this.out = out;
        this.duration = duration;
        this.audit = audit;
    }

    /// Returns 0 only if every accepted order was shipped and notified. The search for the maximum rate must
    /// overload the platform, and so tolerates rejected orders.
    ///
    /// @param rate orders per second; 0 to search for the maximum rate
    public int run(int rate) throws InterruptedException {
        try {
            var stock = new StockAudit(client, LoadGenerator.SKUS);
            var isTooMuch = false;
            if (rate > 0) {
                var round = round(rate, duration);
                report(round);
                isTooMuch = !round.rejected().isEmpty();
            } else {
                findHighestRate();
            }
            if (shop.askedAgain() > 0) {
                out.printf("%s requests got no answer, or 503, and were made again%n", shop.askedAgain());
            }
            if (audit) {
                stock.expect(
                        shipped.stream()
                                .collect(Collectors.groupingBy(PlacedOrder::sku, Collectors.summingInt(_ -> 1))),
                        out);
            }
            return isTooMuch ? 1 : 0;
        } catch (DemoException e) {
            out.println(e.getMessage());
            return 1;
        }
    }

    private void findHighestRate() throws InterruptedException {
        out.println("warming up");
        round(LOW, Duration.ofSeconds(WARM_UP_SECONDS));
        report(round(LOW, duration));
        var highest = round(BUSY, duration);
        report(highest);
        if (highest.isSustained()) {
            for (var next = faster(highest); next.isSustained(); next = faster(highest)) {
                highest = next;
            }
        } else {
            while (!highest.isSustained() && highest.rate() > 1) {
                highest = round(Math.max(1, Math.min(highest.rate() * 4 / 5, highest.shipped())), duration);
            }
        }
        out.printf("%nThe highest rate that lasts is about %s orders a second.%n", highest.rate());
        report(highest);
    }

    private RoundResult faster(RoundResult than) throws InterruptedException {
        return round(than.rate() * 5 / 4, duration);
    }

    private RoundResult round(int rate, Duration length) throws InterruptedException {
        out.printf("%n%s a second for %s seconds: ", rate == 1 ? "1 order" : rate + " orders", length.toSeconds());
        out.flush();
        var round = RoundResult.of(rate, length, orders, shop, () -> ResourceUsage.of(platform));
        shipped.addAll(round.placed());
        round.rejected().forEach(shipped::remove);
        out.println(outcome(round));
        return round;
    }

    private static String outcome(RoundResult round) {
        if (round.isSustained()) {
            return "shipped as they came";
        }
        var shipped = "too many, %s a second were shipped".formatted(round.shipped());
        if (round.refused() > 0) {
            shipped += ", %s were refused by admission control".formatted(round.refused());
        }
        return round.rejected().isEmpty()
                ? shipped
                : "%s, %s took too long and were rejected"
                        .formatted(shipped, round.rejected().size());
    }

    private void report(RoundResult round) {
        round.times().forEach((what, times) -> print(what, times));
        round.stages().forEach((stage, times) -> print("    " + stage, times));
        if (!round.after().byProcess().isEmpty()) {
            out.printf("%-46s %13s %17s%n", "", "memory", "CPU for an order");
        }
        round.after().byProcess().forEach((process, share) -> {
            if (share.isMeasured()) {
                out.printf(
                        Locale.ROOT,
                        "%-46s %10s MB %14.1f ms%n",
                        process,
                        share.memoryMb(),
                        round.after().cpuSince(round.before(), process).toNanos()
                                / 1e6
                                / round.placed().size());
            }
        });
        new Counts(round.before(), round.after(), round.placed().size()).print(out);
    }

    private void print(String what, List<Duration> times) {
        var sorted = times.stream().sorted().toList();
        out.printf(
                "%-46s p50 %6s ms   p99 %6s ms   max %6s ms%n",
                what,
                percentile(sorted, 50).toMillis(),
                percentile(sorted, 99).toMillis(),
                sorted.getLast().toMillis());
    }

    private static Duration percentile(List<Duration> sorted, int percent) {
        return sorted.get(Math.min(sorted.size() - 1, sorted.size() * percent / 100));
    }
}
