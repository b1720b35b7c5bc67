package io.highwater.ledger;

import java.time.Instant;

/// Applies a count of an item again, unless there was a later one.
///
/// @param pieces those on hand and those shipped. No order changes this sum
public record CountRepair(String sku, long pieces, Instant countedAt) implements Repair {
    @Override
    public String key() {
        return sku;
    }

    @Override
    public String describe() {
        return "apply the count of %s: %s pieces on hand or shipped".formatted(countedAt, pieces);
    }
}
