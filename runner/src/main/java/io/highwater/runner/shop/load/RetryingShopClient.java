package io.highwater.runner.shop.load;

import io.highwater.runner.directory.Retry;
import io.highwater.runner.shop.demo.OverloadException;
import io.highwater.runner.shop.demo.ShopClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import tools.jackson.databind.JsonNode;

/// A shop client that retries requests while a service is temporarily unavailable. Retries reuse the idempotency key,
/// so an order is placed only once.
final class RetryingShopClient {
    /// The retry timeout per request. Hundreds may be waiting while a service starts on a busy machine.
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final ShopClient shop;
    private final Retry retry = new Retry(TIMEOUT);

    RetryingShopClient(ShopClient shop) {
        this.shop = shop;
    }

    /// Returns the order's id, or empty if admission control rejects it. Retrying would exceed the target rate.
    Optional<String> placeOrder(String userId, String sku) throws InterruptedException {
        var key = UUID.randomUUID();
        var asked = new AtomicBoolean();
        return retry.ask(() -> {
            boolean isRepeated = asked.getAndSet(true);
            try {
                return Optional.of(shop.placeOrder(userId, sku, 1, key));
            } catch (OverloadException e) {
                if (isRepeated) { // An earlier attempt without a response may still be stored.
                    throw e;
                }
                return Optional.empty();
            }
        });
    }

    JsonNode order(String orderId) throws InterruptedException {
        return retry.ask(() -> shop.order(orderId));
    }

    JsonNode saga(String orderId) throws InterruptedException {
        return retry.ask(() -> shop.saga(orderId));
    }

    List<JsonNode> deliveries(String orderId) throws InterruptedException {
        return retry.ask(() -> shop.deliveries(orderId));
    }

    /// Returns the number of requests that were retried after no response or a 503.
    int askedAgain() {
        return retry.unanswered();
    }
}
