package io.highwater.inventory.stock;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// The requested quantities by SKU. They are sorted by SKU, so that all transactions lock items in the same order.
public record ReservationRequest(Map<String, Integer> quantities) {
    public ReservationRequest {
        if (quantities.isEmpty()) {
            throw new IllegalArgumentException("a reservation request must have at least one item");
        }
        quantities.forEach((sku, quantity) -> {
            if (quantity < 1) {
                throw new IllegalArgumentException(
                        "quantity must be at least 1 but is %s for %s".formatted(quantity, sku));
            }
        });
        quantities = Collections.unmodifiableMap(new TreeMap<>(quantities));
    }
}
