package io.highwater.ledger;

import java.time.Instant;

/// Reapplies an item's stock count, unless a later count exists.
///
/// @param pieces the units on hand plus the units shipped, a sum that no order changes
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
