package io.highwater.inventory.stock;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The available stock of the items that an order names. Decides whether there is enough: of all, or nothing is set
/// aside.
public final class StockAvailability {
    private final Map<String, Stock> items;

    public StockAvailability(List<Stock> items) {
        this.items = items.stream().collect(Collectors.toUnmodifiableMap(Stock::sku, Function.identity()));
    }

    /// The first item there is too little of; empty when the request can be met.
    public Optional<Shortage> shortageFor(ReservationRequest request) {
        return request.quantities().entrySet().stream()
                .map(wanted -> new Shortage(wanted.getKey(), wanted.getValue(), available(wanted.getKey())))
                .filter(wanted -> wanted.requested() > wanted.available())
                .findFirst();
    }

    /// None, for an unknown item.
    private int available(String sku) {
        var stock = items.get(sku);
        return stock == null ? 0 : stock.available();
    }

    /// Too little of an item.
    public record Shortage(String sku, int requested, int available) {}
}
