package io.highwater.order.ordering;

import java.util.List;

/// The result of placing an order.
public sealed interface PlacementResult {
    /// Stored and published.
    record Placed(Order order) implements PlacementResult {}

    /// Nothing was stored, because these lines (counted from 0) name items that are not sold here.
    record UnknownItems(List<Integer> lines) implements PlacementResult {}
}
