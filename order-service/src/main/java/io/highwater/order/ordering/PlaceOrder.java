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

    /// Asks the order's saga to compensate.
    ///
    /// @param reason in the customer's words; may be empty
    /// @return empty when there is no such order
    @Transactional
    public Optional<Answer> cancel(UUID id, String reason) {
        return orders.findForUpdate(id).map(order -> {
            var answer = order.cancel(reason, clock.instant(), UuidV7.next(clock));
            if (answer instanceof Answer.Accepted) {
                var request = order.cancelled().orElseThrow();
                announcements.announce(request.eventId(), order.eventOf(request));
                AfterCommit.run(() -> LOG.info("{} asks to cancel the order", order.userId()));
            }
            return answer;
        });
    }

    /// Starts the saga of a return.
    ///
    /// @param why in the customer's words; may be empty
    /// @return empty when there is no such order
    @Transactional
    public Optional<Answer> giveBack(UUID id, String why) {
        return orders.findForUpdate(id).map(order -> {
            var answer = order.giveBack(why, clock.instant(), UuidV7.next(clock));
            if (answer instanceof Answer.Accepted) {
                var change = order.latestChange();
                announcements.announce(change.eventId(), order.eventOf(change));
                AfterCommit.run(() -> LOG.info("{} asks to return the order", order.userId()));
            }
            return answer;
        });
    }

    private static String inWords(List<Item> items) {
        return items.stream().map(item -> item.quantity() + " " + item.sku()).collect(Collectors.joining(", "));
    }

    /// Pieces of one item, not yet priced.
    public record Item(String sku, int quantity) {}
}
