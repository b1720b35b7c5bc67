package io.highwater.ledger;

import java.time.Instant;

/// The stock of an item, beside the sums of its stored reservations. All numbers are pieces.
///
/// @param countedAt of the last request that this database has stored; the epoch without one
public record StockEntry(
        String sku,
        int onHand,
        Instant countedAt,
        int reserved,
        long shipped,
        long reservedInReservations,
        long shippedInReservations)
        implements Entry {
    @Override
    public String key() {
        return sku;
    }
}
