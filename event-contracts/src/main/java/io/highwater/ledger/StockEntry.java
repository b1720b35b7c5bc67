package io.highwater.ledger;

import java.time.Instant;

/// An item's stock, with the totals of its stored reservations. All quantities are in units.
///
/// @param countedAt the time of the last stock count that this database stored; the epoch if there is none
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
