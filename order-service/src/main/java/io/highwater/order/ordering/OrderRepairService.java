package io.highwater.order.ordering;

import io.highwater.contracts.orders.CancellationRequested;
import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderRejected;
import io.highwater.contracts.orders.OrderReturned;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.contracts.orders.ReturnRejected;
import io.highwater.contracts.orders.ReturnRequested;
import io.highwater.ledger.LoggedMessage;
import io.highwater.ledger.OrderRepair;
import io.highwater.ledger.RepairRefusedException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Reapplies the order events that were lost in a database restore. They are already in the topic, so nothing is
/// published and no customer is notified again.
@Component
public class OrderRepairService {
    /// The sequence in which events are applied. A relay backfill or a redrive can reorder them in the topic.
    private static final List<Class<? extends OrderEvent>> SEQUENCE = List.of(
            CancellationRequested.class,
            OrderRejected.class,
            OrderConfirmed.class,
            OrderShipped.class,
            ReturnRequested.class,
            OrderReturned.class,
            ReturnRejected.class);

    private final OrderRepository orders;
    private final ReviewRequestScheduler reviews;

    OrderRepairService(OrderRepository orders, ReviewRequestScheduler reviews) {
        this.orders = orders;
        this.reviews = reviews;
    }

    /// Applies a repair, and returns whether it changed anything.
    @Transactional
    public boolean handle(OrderRepair repair) {
        var stored = orders.findForUpdate(repair.orderId());
        var order = stored.orElseGet(() -> orders.save(place(repair)));
        var changed = stored.isEmpty();
        for (var type : SEQUENCE) {
            var message = first(repair, type);
            changed |= message.isPresent()
                    && apply(order, message.get().as(type), message.get().id());
        }
        if (first(repair, ReturnRequested.class).isPresent()) {
            reviews.cancel(repair.orderId());
        }
        return changed;
    }

    private static Order place(OrderRepair repair) {
        var message = first(repair, OrderPlaced.class)
                .orElseThrow(() -> new RepairRefusedException("the order is missing, and so is its OrderPlaced"));
        var placed = message.as(OrderPlaced.class);
        var lines = placed.lines().stream()
                .map(line -> new Line(line.sku(), line.quantity(), line.unitPriceCents()))
                .toList();
        return Order.place(repair.orderId(), placed.userId(), lines, placed.placedAt(), message.id());
    }

    private static Optional<LoggedMessage> first(OrderRepair repair, Class<? extends OrderEvent> type) {
        return repair.events().stream()
                .filter(message ->
                        message.is(type) && message.as(type).orderId().equals(repair.orderId()))
                .findFirst();
    }

    private static boolean apply(Order order, OrderEvent event, UUID id) {
        return switch (event) {
            case OrderPlaced _ -> false;
            case CancellationRequested it ->
                order.restore(new Cancellation(it.reason(), it.requestedAt(), id, it.operator(), it.note()));
            case OrderRejected it -> isChange(order.reject(it.reason(), it.detail(), it.rejectedAt(), id));
            case OrderConfirmed it -> {
                order.withdrawRejection();
                yield isChange(order.confirm(it.confirmedAt(), id));
            }
            case OrderShipped it -> isChange(order.ship(it.trackingNumber(), it.shippedAt(), id));
            case ReturnRequested it ->
                order.requestReturn(it.reason(), it.requestedAt(), id) instanceof RequestResult.Accepted;
            case OrderReturned it -> isChange(order.completeReturn(it.returnedAt(), id));
            case ReturnRejected it -> isChange(order.rejectReturn(it.reason(), it.detail(), it.rejectedAt(), id));
        };
    }

    private static boolean isChange(Transition transition) {
        if (transition instanceof Transition.Refused(var why)) {
            throw new RepairRefusedException(why);
        }
        return transition instanceof Transition.Changed;
    }
}
