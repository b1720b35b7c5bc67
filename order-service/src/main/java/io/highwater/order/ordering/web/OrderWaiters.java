package io.highwater.order.ordering.web;

import static java.util.stream.Collectors.toMap;

import io.highwater.order.ordering.Order;
import io.highwater.order.ordering.OrderRepository;
import io.highwater.outbox.Waiters;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/// Lets requests wait for the end of their order's saga. The saga is in the orchestrator's database, so this watches
/// the order's status, which the saga's last command sets. Each request waits on its virtual thread.
@Component
class OrderWaiters {
    /// The connections that waiting requests leave to all others.
    private static final int OTHER_CONNECTIONS = 200;

    private final OrderRepository orders;
    private final Waiters<UUID, OrderResource> waiters = new Waiters<>("order-waiters", this::endedAmong);
    private final Semaphore places;

    OrderWaiters(OrderRepository orders, @Value("${server.tomcat.max-connections}") int connections) {
        this.orders = orders;
        this.places = new Semaphore(
                connections < 0 ? Integer.MAX_VALUE : Math.max(connections / 2, connections - OTHER_CONNECTIONS));
    }

    /// Returns the order once it is shipped or rejected. Returns empty after the timeout, and if too many wait already.
    Optional<OrderResource> await(UUID orderId, Duration timeout) {
        if (timeout.isZero() || !places.tryAcquire()) {
            return Optional.empty();
        }
        try {
            return Optional.of(waiters.await(orderId, timeout).join());
        } catch (CompletionException e) {
            if (e.getCause() instanceof TimeoutException) {
                return Optional.empty();
            }
            throw e;
        } finally {
            places.release();
        }
    }

    private Map<UUID, OrderResource> endedAmong(Set<UUID> ids) {
        return orders.findShippedOrRejected(ids.toArray(UUID[]::new)).stream()
                .collect(toMap(Order::id, OrderResource::of));
    }

    /// Ends the waits, which would delay the shutdown.
    @EventListener(ContextClosedEvent.class)
    void close() {
        waiters.stop();
    }
}
