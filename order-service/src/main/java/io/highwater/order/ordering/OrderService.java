package io.highwater.order.ordering;

import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.UuidV7;
import java.math.BigDecimal;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Places, cancels and returns orders for customers. Each change is stored with its event in one transaction.
@Service
public class OrderService {
    private static final Logger LOG = LoggerFactory.getLogger(OrderService.class);

    private final OrderRepository orders;
    private final PriceRepository prices;
    private final OrderEventPublisher events;
    private final ReviewRequestScheduler reviews;
    private final Clock clock;

    OrderService(
            OrderRepository orders,
            PriceRepository prices,
            OrderEventPublisher events,
            ReviewRequestScheduler reviews,
            Clock clock) {
        this.orders = orders;
        this.prices = prices;
        this.events = events;
        this.reviews = reviews;
        this.clock = clock;
    }

    @Transactional
    public PlacementResult place(UUID id, String userId, List<Item> items) {
        var known = prices.unitPricesCents(items.stream().map(Item::sku).toList());
        var unknown = IntStream.range(0, items.size())
                .filter(i -> !known.containsKey(items.get(i).sku()))
                .boxed()
                .toList();
        if (!unknown.isEmpty()) {
            return new PlacementResult.UnknownItems(unknown);
        }
        var lines = items.stream()
                .map(item -> new Line(item.sku(), item.quantity(), known.getOrDefault(item.sku(), 0L)))
                .toList();
        var order = Order.place(id, userId, lines, clock.instant(), UuidV7.next(clock));
        orders.save(order);
        events.publish(order.latestChange().eventId(), order.eventOf(order.latestChange()));
        AfterCommit.run(() ->
                LOG.info("{} orders {} for {}", userId, describe(items), BigDecimal.valueOf(order.totalCents(), 2)));
        return new PlacementResult.Placed(order);
    }

    /// Requests that the order's saga compensates.
    ///
    /// @return empty if there is no such order
    @Transactional
    public Optional<RequestResult> cancel(UUID id, Requester requester) {
        return orders.findForUpdate(id).map(order -> {
            var result = order.cancel(requester, clock.instant(), UuidV7.next(clock));
            if (result instanceof RequestResult.Accepted) {
                var request = order.cancellation().orElseThrow();
                events.publish(request.eventId(), order.eventOf(request));
                AfterCommit.run(() -> LOG.info("{} asks to cancel the order", requester.nameFor(order)));
            }
            return result;
        });
    }

    /// Starts the return saga.
    ///
    /// @return empty if there is no such order
    @Transactional
    public Optional<RequestResult> requestReturn(UUID id, Requester requester) {
        return orders.findForUpdate(id).map(order -> {
            var result = order.requestReturn(requester.publicReason(), clock.instant(), UuidV7.next(clock));
            if (result instanceof RequestResult.Accepted) {
                var change = order.latestChange();
                events.publish(change.eventId(), order.eventOf(change));
                reviews.cancel(id);
                AfterCommit.run(() -> LOG.info("{} asks to return the order", requester.nameFor(order)));
            }
            return result;
        });
    }

    private static String describe(List<Item> items) {
        return items.stream().map(item -> item.quantity() + " " + item.sku()).collect(Collectors.joining(", "));
    }

    /// A requested quantity of one item, not yet priced.
    public record Item(String sku, int quantity) {}
}
