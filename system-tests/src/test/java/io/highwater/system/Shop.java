package io.highwater.system;

import static org.awaitility.Awaitility.await;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.directory.Retry;
import io.highwater.runner.shop.demo.ShopClient;
import java.time.Duration;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/// Test client that places orders and waits for their outcome.
record Shop(ShopClient client) {
    /// Timeout that allows for a machine that is busy with another build.
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    static Shop of(Platform platform) {
        return new Shop(new ShopClient(Addresses.in(platform.directory())));
    }

    /// Returns the id of the accepted order.
    String place(String user, String sku, int quantity) throws InterruptedException {
        var key = UUID.randomUUID();
        return new Retry(TIMEOUT).ask(() -> client.placeOrder(user, sku, quantity, key));
    }

    /// Waits until the order's status matches the pattern, such as `SHIPPED|REJECTED`, and returns the order.
    JsonNode awaitStatus(String order, String status) {
        return await().alias("order %s is %s".formatted(order, status))
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptionsInstanceOf(PlatformException.class)
                .until(
                        () -> client.order(order),
                        found -> found.path("status").asString().matches(status));
    }
}
