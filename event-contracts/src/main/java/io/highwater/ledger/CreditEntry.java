package io.highwater.ledger;

import java.time.Instant;

/// A customer's credit, with the totals of the customer's stored payments. All amounts are in cents.
///
/// @param limitSetAt the time of the last limit request that this database stored; the epoch if there is none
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
