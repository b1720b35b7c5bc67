package io.highwater.inventory.stock;

import io.highwater.outbox.Outbox;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Use case: the stock in the warehouse was counted.
@Component
public class CountStock {
    private final Warehouse warehouse;
    private final Outbox outbox;
    private final Clock clock;

    CountStock(Warehouse warehouse, Outbox outbox, Clock clock) {
        this.warehouse = warehouse;
        this.outbox = outbox;
        this.clock = clock;
    }

    /// Whatever the item was like before.
    @Transactional
    public Counted handle(String sku, int onHand) {
        return handle(sku, onHand, _ -> true);
    }

    /// @param expected what the item must still be like; an item that is not known yet is like nothing
    @Transactional
    public Counted handle(String sku, int onHand, Predicate<Optional<Stock>> expected) {
        var before = warehouse.findForUpdate(List.of(sku)).stream().findFirst();
        if (!expected.test(before)) {
            return new Counted.Changed();
        }
        int reserved = before.map(Stock::reserved).orElse(0);
        if (onHand < reserved) {
            return new Counted.BelowReserved(reserved);
        }
        if (before.isEmpty() && warehouse.create(sku, onHand) == 0) {
            return handle(sku, onHand, expected); // another request has just created it
        }
        var stock = before.orElseGet(() -> warehouse.findForUpdate(List.of(sku)).getFirst());
        stock.count(onHand, clock.instant());
        outbox.append(stock.counted());
        return new Counted.Stored(stock);
    }

    /// What came of it.
    public sealed interface Counted {
        record Stored(Stock stock) implements Counted {}

        /// Fewer pieces than are promised to orders: nothing was stored.
        record BelowReserved(int reserved) implements Counted {}

        /// The stock has changed since it was counted: nothing was stored.
        record Changed() implements Counted {}
    }
}
