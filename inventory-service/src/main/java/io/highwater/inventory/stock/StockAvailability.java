package io.highwater.inventory.stock;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Checks whether the available stock covers all items of an order. A reservation is never partial.
public final class StockAvailability {
    private final Map<String, Stock> items;

    public StockAvailability(List<Stock> items) {
        this.items = items.stream().collect(Collectors.toUnmodifiableMap(Stock::sku, Function.identity()));
    }

    /// Returns the first item with insufficient stock, or empty if the request can be met.
    public Optional<Shortage> shortageFor(ReservationRequest request) {
        return request.quantities().entrySet().stream()
                .map(wanted -> new Shortage(wanted.getKey(), wanted.getValue(), available(wanted.getKey())))
                .filter(wanted -> wanted.requested() > wanted.available())
                .findFirst();
    }

    /// Returns 0 for an unknown item.
    private int available(String sku) {
        var stock = items.get(sku);
        return stock == null ? 0 : stock.available();
    }

    /// An item with fewer pieces available than requested.
    public record Shortage(String sku, int requested, int available) {}
}
