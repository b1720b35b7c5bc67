package io.highwater.order.ordering;

import java.util.List;

/// The result of placing an order.
public sealed interface PlacementResult {
    /// The order is stored, and its event is in the outbox.
    record Placed(Order order) implements PlacementResult {}

    /// Nothing was stored, because the lines with these zero-based indexes name unknown items.
    record UnknownItems(List<Integer> lines) implements PlacementResult {}
}
