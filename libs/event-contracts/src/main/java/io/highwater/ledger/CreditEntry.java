package io.highwater.ledger;

import java.time.Instant;

/// A customer's credit, beside the sums of the customer's stored payments. All amounts are cents.
///
/// @param limitSetAt of the last request that this database has stored; the epoch without one
public record CreditEntry(
        String userId,
        long limitCents,
        Instant limitSetAt,
        long authorizedCents,
        long capturedCents,
        long authorizedInPayments,
        long capturedInPayments)
        implements Entry {
    @Override
    public String key() {
        return userId;
    }
}
