package io.highwater.runner.shop.load;

import io.highwater.runner.WrongResultException;
import io.highwater.runner.directory.Retry;
import io.highwater.runner.shop.demo.ShopClient;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Compares shipped stock with ordered quantities, to detect lost and duplicated orders. Valid only while no other
/// client places orders.
final class StockAudit {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_MS = 500;

    private final ShopClient shop;
    private final Retry retry = new Retry(TIMEOUT);
    private final Map<String, Integer> shippedBefore = new HashMap<>();

    /// Records the quantities shipped so far. Fails fast if no platform is running.
    StockAudit(ShopClient shop, List<String> skus) throws InterruptedException {
        this.shop = shop;
        for (String sku : skus) {
            shippedBefore.put(sku, shipped(sku));
        }
    }

    /// Waits until exactly the ordered quantities have been shipped, and throws if they differ after the timeout.
    void expect(Map<String, Integer> ordered, PrintStream out) throws InterruptedException {
        long begin = System.nanoTime();
        Map<String, Integer> left = left();
        while (!left.equals(ordered) && System.nanoTime() - begin < TIMEOUT.toNanos()) {
            Thread.sleep(POLL_MS);
            left = left();
        }
        if (!left.equals(ordered)) {
            throw new WrongResultException("ordered %s but %s left the shelves".formatted(ordered, left));
        }
        out.printf("every order was carried out exactly once: %s ordered, as many left the shelves%n", ordered);
    }

    private Map<String, Integer> left() throws InterruptedException {
        var left = new HashMap<String, Integer>();
        for (var entry : shippedBefore.entrySet()) {
            int shipped = retry.ask(() -> shipped(entry.getKey()));
            left.put(entry.getKey(), shipped - entry.getValue());
        }
        return left;
    }

    private int shipped(String sku) throws InterruptedException {
        return shop.stock(sku).path("shipped").asInt();
    }
}
