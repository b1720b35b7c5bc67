package io.highwater.order.ordering;

import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.UuidV7;
import java.math.BigDecimal;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Use case: stores a new order and announces it, in one transaction.
@Component
public class PlaceOrder {
    private static final Logger LOG = LoggerFactory.getLogger(PlaceOrder.class);

    private final Orders orders;
    private final PriceList prices;
    private final Announcements announcements;
    private final Clock clock;

    PlaceOrder(Orders orders, PriceList prices, Announcements announcements, Clock clock) {
        this.orders = orders;
        this.prices = prices;
        this.announcements = announcements;
        this.clock = clock;
    }

    @Transactional
    public Placement handle(UUID id, String userId, List<Item> items) {
        var known = prices.unitPricesCents(items.stream().map(Item::sku).toList());
        var unknown = IntStream.range(0, items.size())
                .filter(i -> !known.containsKey(items.get(i).sku()))
                .boxed()
                .toList();
        if (!unknown.isEmpty()) {
            return new Placement.UnknownItems(unknown);
        }
        var lines = items.stream()
                .map(item -> new Line(item.sku(), item.quantity(), known.getOrDefault(item.sku(), 0L)))
                .toList();
        var order = Order.place(id, userId, lines, clock.instant(), UuidV7.next(clock));
        orders.save(order);
        announcements.announce(order.latestChange().eventId(), order.eventOf(order.latestChange()));
        AfterCommit.run(() ->
                LOG.info("{} orders {} for {}", userId, inWords(items), BigDecimal.valueOf(order.totalCents(), 2)));
        return new Placement.Placed(order);
    }

    private static String inWords(List<Item> items) {
        return items.stream().map(item -> item.quantity() + " " + item.sku()).collect(Collectors.joining(", "));
    }

    /// Pieces of one item, not yet priced.
    public record Item(String sku, int quantity) {}
}
