package io.highwater.saga.benchmarks;

import io.highwater.outbox.UuidV7;
import io.highwater.saga.benchmarks.shop.PlacedOrder;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.client.RestClient;

/// Places orders over HTTP, and polls their status in the application's database.
final class Orders {
    private static final int CLIENTS = 4;
    private static final int MAX_OPEN = 200;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final RestClient http;
    private final JdbcClient jdbc;
    private int placed;

    /// @param seconds time from the insert of the first order until the last order is shipped
    /// @param p50Ms median time from the insert of an order until it is shipped
    record Summary(double seconds, double p50Ms) {}

    Orders(URI address, JdbcClient jdbc) {
        this.http = RestClient.builder()
                .requestFactory(new SimpleClientHttpRequestFactory())
                .baseUrl(address)
                .build();
        this.jdbc = jdbc;
    }

    /// Keeps up to [#MAX_OPEN] orders open, and returns when all are shipped.
    void placeAtFullSpeed(int count) throws InterruptedException {
        try (var clients = Executors.newFixedThreadPool(CLIENTS)) {
            for (int left = count; left > 0; ) {
                int room = Math.min(left, MAX_OPEN - awaitOpen(MAX_OPEN - 1));
                IntStream.range(0, room)
                        .mapToObj(_ -> next())
                        .map(order -> CompletableFuture.runAsync(() -> post(order), clients))
                        .toList()
                        .forEach(CompletableFuture::join);
                left -= room;
                Thread.sleep(room < MAX_OPEN / 4 ? POLL_INTERVAL : Duration.ZERO);
            }
        }
        awaitOpen(0);
    }

    /// Places one order per period, and returns when all are shipped.
    void placeEvery(Duration period, int count) throws InterruptedException {
        var start = Instant.now();
        for (int n = 1; n <= count; n++) {
            post(next());
            Thread.sleep(Duration.between(Instant.now(), start.plus(period.multipliedBy(n))));
        }
        awaitOpen(0);
    }

    Summary since(Instant start) {
        return jdbc.sql("""
            SELECT extract(epoch FROM max(shipped_at) - min(placed_at)) AS seconds,
                percentile_cont(0.5) WITHIN GROUP (ORDER BY extract(epoch FROM shipped_at - placed_at)) * 1000 AS p50_ms
            FROM orders WHERE placed_at >= ?\
            """)
                .param(OffsetDateTime.ofInstant(start, ZoneOffset.UTC))
                .query((row, _) -> new Summary(row.getDouble("seconds"), row.getDouble("p50_ms")))
                .single();
    }

    /// @throws IllegalStateException unless each step of each order has taken effect exactly once
    void verify() {
        boolean once =
                jdbc.sql("""
            SELECT count(*) = :placed AND (SELECT count(*) FROM order_history) = 3 * :placed
                AND (SELECT sum(reserved) FROM item) = sum(quantity)
                AND (SELECT sum(captured_cents) FROM customer) = sum(total_cents)
                AND (SELECT bool_and(authorized_cents = 0) FROM customer)
            FROM orders WHERE status = 'SHIPPED'\
            """).param("placed", placed).query(Boolean.class).single();
        if (!once) {
            throw new IllegalStateException("a step was lost or doubled; see target/logs");
        }
    }

    private PlacedOrder next() {
        placed++;
        return new PlacedOrder(UuidV7.next(Clock.systemUTC()), "user-" + placed % 500, "item-" + placed % 20, 1, 1999);
    }

    private void post(PlacedOrder order) {
        http.post().body(order).retrieve().toBodilessEntity();
    }

    /// Waits until at most `limit` orders are open, and returns their number.
    private int awaitOpen(int limit) throws InterruptedException {
        var deadline = Instant.now().plus(TIMEOUT);
        while (Instant.now().isBefore(deadline)) {
            int open = jdbc.sql("SELECT count(*) FROM orders WHERE status IN ('PENDING', 'CONFIRMED')")
                    .query(Integer.class)
                    .single();
            if (open <= limit) {
                return open;
            }
            Thread.sleep(POLL_INTERVAL);
        }
        throw new IllegalStateException("orders are not shipped; see target/logs");
    }
}
