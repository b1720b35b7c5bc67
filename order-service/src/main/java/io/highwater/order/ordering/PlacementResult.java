package io.highwater.order.ordering;

import java.util.List;

/// What came of placing an order.
public sealed interface PlacementResult {
    /// Stored and announced.
    record Placed(Order order) implements PlacementResult {}

    /// Nothing was stored, because these lines (counted from 0) name items that are not sold here.
    record UnknownItems(List<Integer> lines) implements PlacementResult {}
}
