package io.highwater.inventory.stock;

import io.highwater.outbox.Outbox;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Sets the stock of an item to a counted quantity.
@Component
public class StockCountService {
    private final StockRepository stocks;
    private final Outbox outbox;
    private final Clock clock;

    StockCountService(StockRepository stocks, Outbox outbox, Clock clock) {
        this.stocks = stocks;
        this.outbox = outbox;
        this.clock = clock;
    }

    /// Stores a count unconditionally.
    @Transactional
    public Result count(String sku, int onHand) {
        return count(sku, onHand, _ -> true);
    }

    /// @param expected precondition on the current stock, which is empty for an unknown item
    @Transactional
    public Result count(String sku, int onHand, Predicate<Optional<Stock>> expected) {
        var before = stocks.findForUpdate(List.of(sku)).stream().findFirst();
        if (!expected.test(before)) {
            return new Result.Changed();
        }
        int reserved = before.map(Stock::reserved).orElse(0);
        if (onHand < reserved) {
            return new Result.BelowReserved(reserved);
        }
        if (before.isEmpty() && stocks.create(sku, onHand) == 0) {
            return count(sku, onHand, expected); // a concurrent request has just created the item
        }
        var stock = before.orElseGet(() -> stocks.findForUpdate(List.of(sku)).getFirst());
        var previous = stock.countedAt();
        stock.count(onHand, clock.instant());
        outbox.append(stock.counted(previous));
        return new Result.Stored(stock);
    }

    /// The result of a count.
    public sealed interface Result {
        record Stored(Stock stock) implements Result {}

        /// The count is below the reserved quantity, and was not stored.
        record BelowReserved(int reserved) implements Result {}

        /// The precondition failed because the stock has changed. The count was not stored.
        record Changed() implements Result {}
    }
}
