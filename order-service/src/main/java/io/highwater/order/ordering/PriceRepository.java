package io.highwater.order.ordering;

import java.util.Collection;
import java.util.Map;

/// Finds the unit prices of items.
public interface PriceRepository {
    /// Prices in cents of those of the items that are known.
    Map<String, Long> unitPricesCents(Collection<String> skus);
}
