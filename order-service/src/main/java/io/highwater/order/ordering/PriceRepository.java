package io.highwater.order.ordering;

import java.util.Collection;
import java.util.Map;

/// Finds the unit prices of items.
public interface PriceRepository {
    /// Returns the unit prices in cents by SKU. Unknown SKUs are omitted.
    Map<String, Long> unitPricesCents(Collection<String> skus);
}
