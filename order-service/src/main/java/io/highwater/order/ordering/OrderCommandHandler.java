package io.highwater.order.ordering;

import io.highwater.contracts.orders.OrderShipped;
import io.highwater.outbox.AfterCommit;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Applies saga commands to orders. For a repeated command it publishes the same event again.
@Component
public class OrderCommandHandler {
    private static final Logger LOG = LoggerFactory.getLogger(OrderCommandHandler.class);

    private final OrderRepository orders;
    private final OrderEventPublisher events;
    private final ReviewRequestScheduler reviews;
    private final Clock clock;

    OrderCommandHandler(
            OrderRepository orders, OrderEventPublisher events, ReviewRequestScheduler reviews, Clock clock) {
        this.orders = orders;
        this.events = events;
        this.reviews = reviews;
        this.clock = clock;
    }

    @Transactional
    public void confirm(UUID id) {
        change(id, order -> order.confirm(clock.instant(), eventId(id, OrderStatus.CONFIRMED)));
    }

    @Transactional
    public void ship(UUID id) {
        change(id, order -> order.ship(trackingNumberOf(id), clock.instant(), eventId(id, OrderStatus.SHIPPED)));
    }

    @Transactional
    public void reject(UUID id, String reason, String detail) {
        change(id, order -> order.reject(reason, detail, clock.instant(), eventId(id, OrderStatus.REJECTED)));
    }

    @Transactional
    public void completeReturn(UUID id) {
        change(id, order -> order.completeReturn(clock.instant(), eventId(id, OrderStatus.RETURNED)));
    }

    @Transactional
    public void rejectReturn(UUID id, String reason, String detail) {
        change(
                id,
                order -> order.rejectReturn(reason, detail, clock.instant(), eventId(id, OrderStatus.RETURN_REJECTED)));
    }

    private void change(UUID id, Function<Order, Transition> command) {
        var order =
                orders.findForUpdate(id).orElseThrow(() -> new OrderChangeRefusedException("there is no order " + id));
        switch (command.apply(order)) {
            case Transition.Changed(StatusChange change) -> {
                publish(order, change);
                if (order.eventOf(change) instanceof OrderShipped shipped) {
                    reviews.schedule(eventId(id, "REVIEW"), shipped);
                }
                AfterCommit.run(() ->
                        LOG.atInfo().addKeyValue("status", change.status()).log("order is {}", change.status()));
            }
            case Transition.Repeated(StatusChange change) -> publish(order, change);
            case Transition.Refused(String why) -> throw new OrderChangeRefusedException(why);
        }
    }

    private void publish(Order order, StatusChange change) {
        events.publish(change.eventId(), order.eventOf(change));
    }

    /// Derives a deterministic event id, so that a change repeated after a restore notifies no customer twice. The
    /// id reuses the order id's timestamp prefix, which keeps the inbox indexes compact.
    private static UUID eventId(UUID orderId, OrderStatus status) {
        return eventId(orderId, status.name());
    }

    private static UUID eventId(UUID orderId, String event) {
        var digest = UUID.nameUUIDFromBytes((orderId + "/" + event).getBytes(StandardCharsets.UTF_8));
        return new UUID(orderId.getMostSignificantBits(), digest.getLeastSignificantBits());
    }

    /// Uses the id's random suffix, because orders placed together share its timestamp prefix.
    private static String trackingNumberOf(UUID id) {
        return "HW" + id.toString().substring(24).toUpperCase(Locale.ROOT);
    }
}
